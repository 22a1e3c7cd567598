// Receives emails and webhooks on loopback, prints them and shows them on a web page, until Ctrl-C:
// npm run inbox -- [--http-port=PORT] [--smtp-port=PORT]
import { parseArgs } from 'node:util';
import { messageOf } from '../src/base/errors.ts';
import { DEFAULT_PORTS, Inbox } from './inbox/inbox.ts';
import { printMessage } from './inbox/message-text.ts';

function parsePort(flag: string, text: string): number {
  if (/^\d+$/.test(text) && Number(text) <= 65_535) return Number(text);
  throw new Error(`invalid --${flag} "${text}": expected a number from 0 to 65535`);
}

try {
  const { values } = parseArgs({
    options: {
      'http-port': { type: 'string', default: String(DEFAULT_PORTS.httpPort) },
      'smtp-port': { type: 'string', default: String(DEFAULT_PORTS.smtpPort) },
    },
  });
  const inbox = await Inbox.start({
    httpPort: parsePort('http-port', values['http-port']),
    smtpPort: parsePort('smtp-port', values['smtp-port']),
    onMessage: printMessage,
  });
  console.log(inbox.banner);
} catch (error) {
  console.error(`Failed to start the inbox: ${messageOf(error)}
To use other ports: npm run inbox -- --http-port=PORT --smtp-port=PORT`);
  process.exitCode = 1;
}
