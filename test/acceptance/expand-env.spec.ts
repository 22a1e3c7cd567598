import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { httpRequest } from '../support/http.ts';
import { type Server, startServer, tocsinProgram } from '../support/servers.ts';

const configWith = (timeout: string): string => `
route:
  receiver: team
receivers:
  - name: team
    telegram_configs:
      - api_url: http://127.0.0.1:1
        bot_token: \${BOT_TOKEN}
        chat_id: \${CHAT_ID}
        timeout: ${timeout}
`;

let server: Server;

beforeAll(async () => {
  server = await startServer({
    program: tocsinProgram(),
    config: configWith('5s'),
    flags: ['--config.expand-env'],
    env: { BOT_TOKEN: '12hunter2 #x', CHAT_ID: '-1001' },
  });
}, 60_000);

afterAll(() => server.stop());

describe('--config.expand-env', () => {
  it('expands variables, and keeps a secret out of the status, reload errors and the log', async () => {
    await server.writeConfig(configWith('${BOT_TOKEN}'));
    const reload = await httpRequest(`${server.url}/-/reload`, { method: 'POST' });
    expect(reload.text).toContain('invalid value after expanding ${BOT_TOKEN}');
    const status = await httpRequest(`${server.url}/api/v2/status`);
    expect(status.text).toContain('chat_id: -1001');
    expect(reload.text + status.text + server.program.output).not.toContain('hunter');
  });
});
