import type { OAuth2 } from '../../../go/http-client/config/schema.ts';
import type { IntegrationConfig, ReceiverConfig } from '../../schema.ts';

/** Applies `smtp_oauth2` to email integrations that have no password of their own. */
export function withTokens(
  receivers: readonly ReceiverConfig[],
  oauth2: OAuth2,
): readonly ReceiverConfig[] {
  return receivers.map((receiver) => ({
    ...receiver,
    integrations: receiver.integrations.map((each) => withToken(each, oauth2)),
  }));
}

function withToken(integration: IntegrationConfig, oauth2: OAuth2): IntegrationConfig {
  if (integration.kind !== 'email') return integration;
  const { config } = integration;
  const { smtp } = config;
  if (smtp.auth?.isInherited !== true) return integration;
  return {
    ...integration,
    config: { ...config, smtp: { ...smtp, auth: { ...smtp.auth, oauth2 } } },
  };
}
