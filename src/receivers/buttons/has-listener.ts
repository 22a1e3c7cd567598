import { resolve } from 'node:path';
import type { IntegrationConfig } from '../schema.ts';
import { serverAddress } from './schema.ts';
import type { ButtonServices } from './services.ts';

/** Whether Tocsin would receive the presses of an integration's buttons. */
export function hasButtonListener(
  { kind, config }: IntegrationConfig,
  { ntfy, slack, telegram }: ButtonServices,
): boolean {
  if (kind === 'ntfy' && ntfy) {
    // Replies go to the integration's topic on the listener's server.
    const address = addressOf(config.url?.reveal());
    return (
      address === addressOf(ntfy.url.reveal()) || `${address}/${ntfy.topic}` === ntfy.answerUrl
    );
  }
  if (kind === 'telegram' && telegram) {
    if (addressOf(config.apiUrl) !== addressOf(telegram.apiUrl)) return false;
    // Only the bot that sent a message gets its presses. Comparing the files' contents would add a read to every page.
    const { value, file } = telegram.token;
    return file === undefined
      ? config.botToken?.reveal() === value?.reveal()
      : resolve(config.botTokenFile ?? '') === resolve(file);
  }
  // A webhook URL or bot token does not show its app.
  return kind === 'slack' && slack !== undefined;
}

function addressOf(url = ''): string {
  const parsed = URL.parse(url);
  return parsed === null ? '' : serverAddress(parsed);
}
