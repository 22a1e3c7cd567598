import { createHash } from 'node:crypto';
import { Markup } from './markup.ts';

/** The colors and the font are those of `web/shell/theme.css`. */
const STYLE = `
:root { color-scheme: light dark; --ground: #f5f6f8; --surface: #ffffff; --line: #dfe3e8; --line-strong: #c6ccd5; --text: #1b212b; --soft: #545e6e; --accent: #1f4fd1; --accent-text: #1a45b8; --critical: #cf2a31; --critical-soft: #fdecec; --critical-text: #a81c23; --warning: #d98200; --warning-text: #8a4b00; --info: #1783a8; --none: #98a2b0; --good-soft: #e5f5ec; --good-text: #14693a; --quiet-soft: #f0ecfa; --quiet-text: #5b3fa5; }
@media (prefers-color-scheme: dark) { :root { --ground: #0e1217; --surface: #161b22; --line: #262d37; --line-strong: #3a4350; --text: #e4e8ee; --soft: #9da8b7; --accent: #3b6cf0; --accent-text: #93b4ff; --critical: #f0565c; --critical-soft: #3a191c; --critical-text: #ff9c9f; --warning: #eea52c; --warning-text: #f7c46c; --info: #3fa9cc; --none: #66707f; --good-soft: #10301f; --good-text: #7fd8a3; --quiet-soft: #251d3d; --quiet-text: #c0aef5; } }
* { box-sizing: border-box; }
body { margin: 0; background: var(--ground); color: var(--text); font: 15px/1.45 system-ui, -apple-system, 'Segoe UI', Roboto, 'Noto Sans', 'PingFang SC', 'Microsoft YaHei', sans-serif; }
header { display: flex; height: 48px; padding: 0 16px; background: var(--surface); border-bottom: 1px solid var(--line); }
header a { display: flex; align-items: center; gap: 8px; color: inherit; font-weight: 650; text-decoration: none; }
main { max-width: 640px; margin: 0 auto; padding: 16px; overflow-wrap: anywhere; }
h1 { font-size: 20px; margin: 0 0 8px; }
h2 { font-size: 15px; margin: 16px 0 8px; }
h1, h2, b { font-weight: 650; }
p, ul { margin: 8px 0; }
ul { padding: 0; list-style: none; }
li, .alert, .done, .error { border-radius: 8px; padding: 10px 12px; margin: 0 0 8px; }
li, .alert { background: var(--surface); border: 1px solid var(--line); }
.done { background: var(--good-soft); color: var(--good-text); font-weight: 600; }
.error { background: var(--critical-soft); color: var(--critical-text); font-weight: 600; }
q { display: block; color: var(--soft); quotes: none; }
.quiet, .group, small, .labels { color: var(--soft); font-size: 13px; }
.alert { display: flex; gap: 12px; border-left: 4px solid var(--none); }
.alert > span { min-width: 0; }
.critical { border-left-color: var(--critical); }
.warning { border-left-color: var(--warning); }
.info { border-left-color: var(--info); }
.critical em { color: var(--critical-text); }
.warning em { color: var(--warning-text); }
small { white-space: nowrap; }
em { font-style: normal; font-size: 13px; }
.badge { padding: 1px 8px; border-radius: 10px; background: var(--quiet-soft); color: var(--quiet-text); font-size: 13px; font-weight: 600; white-space: nowrap; }
.summary, .labels { display: block; }
.option { display: flex; gap: 12px; padding: 10px 12px 10px 16px; }
.alert input, .option input { flex: none; width: 22px; height: 22px; margin: 2px 0 0; accent-color: var(--accent); }
a, summary { color: var(--accent-text); }
.links { display: flex; flex-wrap: wrap; gap: 0 20px; font-size: 14px; }
.links a { padding: 6px 0; }
li .alert { display: block; margin: 8px 0 0; }
summary { padding: 10px 0; cursor: pointer; }
html { scroll-padding-bottom: 170px; }
#acknowledge, .take-over { display: grid; grid-template-columns: 1fr 1fr; gap: 10px; align-items: end; margin-top: 8px; }
#acknowledge button { grid-column: 1 / -1; }
#acknowledge.sticky { position: sticky; bottom: 0; margin: 0 -16px -16px; padding: 10px 16px 16px; background: var(--surface); border-top: 1px solid var(--line); }
.field { font-size: 13px; font-weight: 600; }
.field input { display: block; width: 100%; height: 46px; margin: 4px 0 0; padding: 0 10px; font: inherit; font-size: 16px; font-weight: normal; color: inherit; background: var(--surface); border: 1px solid var(--none); border-radius: 7px; }
button { min-height: 46px; padding: 8px 20px; font: inherit; font-weight: 600; color: inherit; background: var(--surface); border: 1px solid var(--line-strong); border-radius: 7px; cursor: pointer; }
.primary { color: #fff; background: var(--accent); border-color: var(--accent); }
.handover { display: flex; flex-wrap: wrap; gap: 0 8px; }
.targets { display: flex; flex-wrap: wrap; gap: 8px; margin: 0 0 16px; }
.targets a { min-height: 46px; padding: 11px 16px; background: var(--surface); border: 1px solid var(--line-strong); border-radius: 7px; font-weight: 600; text-decoration: none; }
.escalate { margin: 0 0 16px; }
.handover .field { width: 100%; margin: 0 0 8px; }
.undo button, .handover button { margin: 8px 0 0; }
:focus-visible { outline: 3px solid var(--accent-text); outline-offset: 2px; }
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
