import { messageOf } from '../../base/errors.ts';
import { SecureContexts } from '../../go/tls/secure-contexts.ts';
import type { TlsConfig } from '../../go/http-client/config/schema.ts';
import { readTlsNow, tlsOptions } from '../../go/http-client/transport/tls-material.ts';
import type { IntegrationConfig } from '../../receivers/schema.ts';
import type { LoadedConfig } from '../load.ts';
import type { ConfigWarning } from '../problem.ts';

/**
 * Loads the certificates that the server loads when it builds the integrations. The server rejects the configuration
 * if one is unusable; `check-config` only warns, because amtool accepts a main file without its certificates.
 */
export function certificateWarnings(
  { config, locators, usedReceivers }: Pick<LoadedConfig, 'config' | 'locators' | 'usedReceivers'>,
  readTextNow: (path: string) => string,
): readonly ConfigWarning[] {
  const used = new Set(usedReceivers.map(({ name }) => name));
  const contexts = new SecureContexts();
  const warnings = new Map<string, ConfigWarning>();
  for (const [index, { name, integrations, contact }] of config.receivers.entries()) {
    if (!used.has(name)) continue;
    for (const tls of integrations.flatMap(tlsConfigsOf)) {
      try {
        tlsOptions(tls, readTlsNow(tls, readTextNow), contexts);
      } catch (error) {
        const message = `${messageOf(error)}; the server rejects this file without a valid certificate`;
        const [locator = locators.main, path] = contact
          ? [locators.extensions, ['contact_methods']]
          : [locators.main, ['receivers', index]];
        const warning = locator.warning({ code: 'certificate_unusable', message, path });
        // All receivers inherit the global `tls_config`; report it once per file.
        const key = `${warning.file}: ${message}`;
        if (!warnings.has(key)) warnings.set(key, warning);
      }
    }
  }
  return [...warnings.values()];
}

/** An SMTP server's own certificates are read on use, so they cannot prevent startup. */
function tlsConfigsOf(integration: IntegrationConfig): readonly TlsConfig[] {
  const http = integration.kind === 'webhook' ? integration.config.http : integration.http;
  const oauth2 = integration.kind === 'email' ? integration.config.smtp.auth?.oauth2 : http?.oauth2;
  return [http?.tls, oauth2?.tls].filter((tls) => tls !== undefined);
}
