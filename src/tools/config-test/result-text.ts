import { formatPromDuration } from '../../base/duration.ts';
import type { TestExplanation, TestFailure, TestNotification, TestResult } from './runner.ts';
import { printable } from '../../cli/text.ts';
import { formatExplanation } from '../../cli/commands/explain.ts';

/** Per test or file. Later failures usually follow from the first ones. */
const MAX_LINES = 20;

/** The verdict of a test, with its failures and their explanation. */
export function formatResult({ name, failures, explanation }: TestResult): string {
  if (failures.length === 0) return `  PASS  ${printable(name)}\n`;
  const details = [
    ...truncate(failures.map(formatFailure)),
    ...(explanation === undefined ? [] : ['', ...explanationLines(explanation)]),
  ];
  return `  FAIL  ${printable(name)}\n${indent(details, 4).join('\n')}\n\n`;
}

/** Why a file could not be loaded. `message` has one line per problem. */
export function formatProblems(message: string): string {
  return `  FAILED:\n${indent(truncate(message.split('\n').map(printable)), 4).join('\n')}\n\n`;
}

/** Formats a test's actual routing or notifications as YAML, indented as in a test file. */
export function formatActual({ name, routing, notifications }: TestResult): string {
  const lines =
    notifications === undefined
      ? ['alerts:', ...Array.from(routing, formatRouting)]
      : [
          notifications.length === 0 ? 'expect: []' : 'expect:',
          ...notifications.map((each) => `  - ${formatNotification(each)}`),
        ];
  return `  - name: ${yamlString(name)}\n${indent(lines, 4).join('\n')}\n`;
}

function formatRouting([alert, receivers]: readonly [string, readonly string[]]): string {
  return `  ${yamlString(alert)}: { receivers: ${yamlList(receivers)} }`;
}

function formatFailure(failure: TestFailure): string {
  const location = printable(failure.location);
  switch (failure.kind) {
    case 'error':
      return `${location}: ${printable(failure.message)}`;
    case 'routing': {
      const { alert, actual, expected } = failure;
      return `${location}: ${yamlString(alert)} is routed to ${yamlList(actual)}, expected ${yamlList(expected)}`;
    }
    case 'missing':
    case 'unexpected':
    case 'out of order':
      return `${location}: ${failure.kind}: ${formatNotification(failure.notification)}`;
  }
}

function explanationLines({ alert, atMs, response }: TestExplanation): string[] {
  return [
    `Explanation for ${yamlString(alert)} at ${formatPromDuration(atMs)}:`,
    ...indent(formatExplanation(response).trimEnd().split('\n'), 2),
  ];
}

function formatNotification({
  atMs,
  receiver,
  member,
  by,
  firing,
  resolved,
}: TestNotification): string {
  const fields = [
    ...(atMs === undefined ? [] : [`at: ${formatPromDuration(atMs)}`]),
    `receiver: ${yamlString(receiver)}`,
    ...(member === undefined ? [] : [`member: ${yamlString(member)}`]),
    ...(by === undefined ? [] : [`by: ${yamlString(by)}`]),
    ...(firing.length === 0 ? [] : [`firing: ${yamlList(firing)}`]),
    ...(resolved.length === 0 ? [] : [`resolved: ${yamlList(resolved)}`]),
  ];
  return `{ ${fields.join(', ')} }`;
}

function yamlList(items: readonly string[]): string {
  return `[${items.map(yamlString).join(', ')}]`;
}

/** A scalar that is valid in a flow collection, reads back as the same string, and is safe for a terminal. */
function yamlString(text: string): string {
  const isKeyword = /^(null|true|false|yes|no|on|off|y|n)$/i.test(text);
  if (/^\p{L}([\p{L}\p{N}_./ -]*[\p{L}\p{N}_])?$/u.test(text) && !isKeyword) return text;
  return JSON.stringify(text).replaceAll(
    /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu,
    (character) => `\\U${(character.codePointAt(0) ?? 0).toString(16).padStart(8, '0')}`,
  );
}

function truncate(lines: readonly string[]): readonly string[] {
  if (lines.length <= MAX_LINES) return lines;
  return [...lines.slice(0, MAX_LINES), `and ${lines.length - MAX_LINES} more`];
}

function indent(lines: readonly string[], width: number): string[] {
  return lines.map((line) => (line === '' ? '' : ' '.repeat(width) + line));
}
