import type { PostedAlert } from '../../test/web/world.ts';
import type { Member } from './demo-cluster.ts';
import type { Snippet } from './state.ts';

/** Quotes the paragraph of a file that contains `keyword`. */
export function excerpt(caption: string, file: string, keyword: string): Snippet {
  const code = file.split(/\r?\n\r?\n/).find((text) => text.includes(keyword));
  return { caption, code: code ?? `# Not found in this file: ${keyword}` };
}

export function alertsCommand(members: readonly Member[], alerts: readonly PostedAlert[]): Snippet {
  const ports = members.map(({ port }) => port).join(',');
  const body = `[\n${alerts.map((alert) => `  ${JSON.stringify(alert)}`).join(',\n')}\n]`;
  // curl sends one request for each alternative in braces.
  const code = curlCommand(`http://127.0.0.1:{${ports}}/api/v2/alerts`, body);
  return { caption: 'Send the alerts with curl', code };
}

/** Neither argument may contain a single quote. */
export function curlCommand(url: string, body: string): string {
  return `curl -H 'Content-Type: application/json' \\\n  '${url}' \\\n  -d '${body}'`;
}
