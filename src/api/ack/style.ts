import { createHash } from 'node:crypto';
import { Markup } from './markup.ts';

const STYLE = `
:root { color-scheme: light dark; --text: #1c1f24; --quiet: #5a6270; --page: #f2f4f7; --card: #fff; --line: #d8dce3; --red: #b3261e; --amber: #9a5b00; --green: #1b6e3c; --blue: #0b5cad; }
@media (prefers-color-scheme: dark) { :root { --text: #e8eaee; --quiet: #a9b0bd; --page: #16181d; --card: #22262e; --line: #3a404b; --red: #ff7b72; --amber: #e3a94f; --green: #56d364; --blue: #7db8ff; } }
* { box-sizing: border-box; }
body { margin: 0; background: var(--page); color: var(--text); font: 16px/1.45 -apple-system, 'Segoe UI', Roboto, 'Noto Sans SC', 'PingFang SC', 'Microsoft YaHei', Helvetica, Arial, sans-serif; }
main { max-width: 640px; margin: 0 auto; padding: 16px; overflow-wrap: anywhere; }
h1 { font-size: 22px; margin: 0 0 8px; }
h2 { font-size: 16px; margin: 16px 0 8px; }
p, ul { margin: 8px 0; }
ul { padding: 0; list-style: none; }
li, .done, .error { background: var(--card); border: 1px solid var(--line); border-left: 4px solid var(--green); border-radius: 6px; padding: 8px 12px; margin: 0 0 8px; }
.error { border-left-color: var(--red); font-weight: bold; }
.done { font-weight: bold; }
q { display: block; color: var(--quiet); quotes: none; }
.quiet, .group, small, .labels { color: var(--quiet); }
.group, .labels, small, .quiet { font-size: 14px; }
.alert { display: flex; gap: 12px; background: var(--card); border: 1px solid var(--line); border-left: 4px solid var(--quiet); border-radius: 6px; padding: 10px 12px; margin: 0 0 8px; }
.alert > span { min-width: 0; }
.critical { border-left-color: var(--red); }
.warning { border-left-color: var(--amber); }
.info { border-left-color: var(--blue); }
.critical em { color: var(--red); }
.warning em { color: var(--amber); }
em { font-style: normal; font-size: 14px; }
.summary, .labels { display: block; }
.option { display: flex; gap: 12px; padding: 10px 12px 10px 16px; }
.alert input, .option input { flex: none; width: 22px; height: 22px; margin: 2px 0 0; accent-color: var(--blue); }
a { color: var(--blue); }
.links { display: flex; flex-wrap: wrap; gap: 0 20px; font-size: 14px; }
.links a { padding: 6px 0; }
li .alert { display: block; margin: 8px 0 0; }
summary { padding: 10px 0; color: var(--blue); cursor: pointer; }
html { scroll-padding-bottom: 170px; }
#acknowledge { position: sticky; bottom: 0; display: grid; grid-template-columns: 1fr 1fr; gap: 10px; align-items: end; margin: 0 -16px -16px; padding: 10px 16px 16px; background: var(--page); border-top: 1px solid var(--line); }
.field { font-size: 14px; font-weight: bold; }
.field input { display: block; width: 100%; margin: 4px 0 0; padding: 10px; font: inherit; font-size: 16px; font-weight: normal; color: inherit; background: var(--card); border: 1px solid var(--quiet); border-radius: 6px; }
button { grid-column: 1 / -1; padding: 14px; font: inherit; font-weight: bold; color: #fff; background: #0b5cad; border: 0; border-radius: 6px; }
.handover { display: flex; flex-wrap: wrap; gap: 0 8px; }
.escalate { margin: 0 0 16px; }
.handover .field { width: 100%; margin: 0 0 8px; }
.undo button, .handover button { margin: 8px 0 0; padding: 9px 20px; color: inherit; background: none; border: 1px solid var(--quiet); }
:focus-visible { outline: 3px solid var(--blue); outline-offset: 2px; }
`;

export const ACK_STYLE = new Markup(STYLE);

/** Content security policy: only this style sheet, no framing, and forms submit to the same origin. */
export const ACK_POLICY = [
  "default-src 'none'",
  `style-src 'sha256-${createHash('sha256').update(STYLE).digest('base64')}'`,
  "form-action 'self'",
  "base-uri 'none'",
  "frame-ancestors 'none'",
].join('; ');
