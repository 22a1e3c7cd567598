import stringWidth from 'string-width';
import { toTimestamp } from '../../../base/time/time-format.ts';
import { formatTable } from '../../../cli/amtool/table.ts';
import { jsonLine, printable } from '../../../cli/text.ts';
import { optionalTimestamp } from '../recording/recording-file.ts';
import { type Block, blocksOf, type Item, notTested } from './report.ts';
import type { Report } from './verdict.ts';

const MAX_LINE_LENGTH = 1000;
/** Of all lists and tables together. GitHub limits a comment to 65,536 characters. */
const MAX_REPORT_LENGTH = 60_000;

export const REPORT_FORMATS = {
  text: (report: Report): string => render(report, toText),
  markdown: (report: Report): string => render(report, toMarkdown),
  json: toJson,
} as const;

/** Every list and table gets an equal share of the length, so that a long one cannot hide the others. */
function render(report: Report, format: (block: Block) => string): string {
  const blocks = blocksOf(report);
  const maxLength = MAX_REPORT_LENGTH / blocks.filter(({ kind }) => kind !== 'paragraph').length;
  const texts = blocks.map((block) => {
    if (block.kind === 'paragraph') return format(block);
    const items: Item[] = [];
    let length = 0;
    for (const lines of block.items) {
      const item = lines.map(shorten);
      length += format({ ...block, items: [item] }).length;
      if (length > maxLength) break;
      items.push(item);
    }
    const omitted = block.items.length - items.length;
    const note = omitted === 0 ? '' : `\n${omitted} more omitted; use --format=json to list all.\n`;
    return format({ ...block, items }) + note;
  });
  return texts.join('\n');
}

function shorten(text: string): string {
  const line = printable(text);
  return line.length > MAX_LINE_LENGTH ? `${line.slice(0, MAX_LINE_LENGTH).toWellFormed()}…` : line;
}

function toText(block: Block): string {
  switch (block.kind) {
    case 'paragraph':
      return `${block.text}\n`;
    case 'list':
      return `${block.title}\n${block.items.map((item) => `  ${item.join('\n    ')}\n`).join('')}`;
    case 'table': {
      const columns = block.columns.map(
        (title, i) => [title, (item: Item) => item[i] ?? ''] as const,
      );
      return formatTable(Object.fromEntries(columns), block.items, stringWidth).replaceAll(
        / +$/gm,
        '',
      );
    }
  }
}

function toMarkdown(block: Block): string {
  switch (block.kind) {
    case 'paragraph':
      return `${block.text}\n`;
    case 'list': {
      const items = block.items.map((item) => `- ${item.map(codeSpan).join('\n  - ')}\n`);
      return `### ${block.title}\n\n${items.join('')}`;
    }
    case 'table': {
      const rows = block.items.map(([name = '', ...counts]) => [
        codeSpan(name).replaceAll(/(\\*)\|/g, '$1$1\\|'),
        ...counts,
      ]);
      return [block.columns, block.columns.map(() => '---'), ...rows]
        .map((cells) => `| ${cells.join(' | ')} |\n`)
        .join('');
    }
  }
}

/** Unlike backslash escapes, a code span also disables mentions, issue references and autolinks. */
function codeSpan(text: string): string {
  const longestRun = Math.max(0, ...(text.match(/`+/g) ?? []).map((run) => run.length));
  const fence = '`'.repeat(longestRun + 1);
  return longestRun === 0 ? `${fence}${text}${fence}` : `${fence} ${text} ${fence}`;
}

function toJson(report: Report): string {
  const { recording, findings, receivers, people, unnotifiedFirings, shiftedFirings } = report;
  const { untestedChanges, configWarnings, recordingWarnings, workingHours } = report;
  return jsonLine({
    from: toTimestamp(recording.fromMs),
    to: toTimestamp(recording.toMs),
    firings: recording.firings.length,
    unnotifiedFirings,
    shiftedFirings,
    findings: findings.map(({ firing, ...finding }) => ({
      ...finding,
      labels: firing.labels,
      startsAt: toTimestamp(firing.startsAtMs),
      endsAt: optionalTimestamp(firing.endsAtMs),
    })),
    receivers,
    people,
    workingHours,
    untestedChanges: untestedChanges.map(({ message }) => message),
    configWarnings: configWarnings.map(({ message }) => message),
    warnings: recording.warnings,
    caveats: [...untestedChanges, ...configWarnings, ...recordingWarnings],
    notTested: notTested(report),
  });
}
