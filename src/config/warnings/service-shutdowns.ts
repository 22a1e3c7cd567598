import { type IntegrationConfig, listKey, type ReceiverConfig } from '../../receivers/schema.ts';
import type { UnlocatedWarning } from '../problem-locator.ts';
import type { Path } from '../problem.ts';

export interface ReceiverAt {
  readonly receiver: ReceiverConfig;
  readonly path: Path;
}

const CONNECTOR_HOST = /\.office(?:365)?\.com$/;

/** Warns about services with an announced shutdown date. `receivers` are those of one file. */
export function serviceShutdownWarnings(
  receivers: readonly ReceiverAt[],
): readonly UnlocatedWarning[] {
  const message =
    'Opsgenie shuts down on 5 April 2027; set api_url to the compatible Jira Service Management API: https://api.atlassian.com/jsm/ops/integration/';
  return findings(receivers, usesOpsgenie, message);
}

/**
 * Teams integrations that may use an Office 365 connector. These are notes, so that `check-config --strict` keeps
 * passing, and because a `webhook_url_file` may hold a Workflows URL.
 */
export function teamsConnectorNotes(receivers: readonly ReceiverAt[]): readonly UnlocatedWarning[] {
  const message =
    'Microsoft retired Office 365 connectors in May 2026; create a webhook with the Workflows app in Teams, and use its URL in msteamsv2_configs';
  return findings(receivers, mayUseConnector, message);
}

function usesOpsgenie(integration: IntegrationConfig): boolean {
  if (integration.kind !== 'opsgenie') return false;
  return new URL(integration.config.apiUrl).hostname.endsWith('opsgenie.com');
}

function mayUseConnector(integration: IntegrationConfig): boolean {
  if (integration.kind !== 'msteams' && integration.kind !== 'msteamsv2') return false;
  const url = URL.parse(integration.config.webhookUrl?.reveal() ?? '');
  // A URL file is not read here, so assume the service that the type was made for.
  return url === null ? integration.kind === 'msteams' : CONNECTOR_HOST.test(url.hostname);
}

function findings(
  receivers: readonly ReceiverAt[],
  isAffected: (integration: IntegrationConfig) => boolean,
  message: string,
): readonly UnlocatedWarning[] {
  return receivers.flatMap(({ receiver, path }) =>
    receiver.integrations.filter(isAffected).map(({ kind, index }) => ({
      code: 'service_ends',
      message,
      path: [...path, listKey(kind), index],
    })),
  );
}
