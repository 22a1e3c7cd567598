import { helpRow, serverFlagsHelp, wrapText } from '../base/flags/flag-help.ts';
import {
  argumentName,
  flagHelpWithDefault,
  flagSyntax,
  type NamedCommand,
  usageOf,
} from './command.ts';

/** The commands that main-command.ts handles without the table, and their summaries. */
export const BUILT_IN_COMMANDS = {
  serve: 'Run the server. This is the default command.',
  help: 'Show help for a command.',
} as const;

const SUMMARY_COLUMN = 22;

/** The output of `tocsin --help`. It includes the server flags, as Alertmanager's does. */
export function mainHelp(commands: readonly NamedCommand[]): string {
  const rows = [
    commandRow('serve', BUILT_IN_COMMANDS.serve),
    ...commands.map(({ name, command }) => commandRow(name, command.summary)),
    commandRow('help', BUILT_IN_COMMANDS.help),
  ];
  return `usage: tocsin [serve] [<flags>]
       tocsin <command> [<flags>] [<args>]

Tocsin receives alerts from Prometheus, groups them and sends notifications.

Commands:
${rows.join('')}
Run "tocsin help <command>" for the flags and arguments of a command.

Server flags:
${serverFlagsHelp()}`;
}

function commandRow(name: string, summary: string): string {
  return helpRow(`  ${name}`, summary, SUMMARY_COLUMN);
}

type Row = readonly [term: string, description: string];

/** The output of `tocsin COMMAND --help`. */
export function commandHelp({ name, command }: NamedCommand): string {
  const { summary, description = '', args = [], flags, examples = [] } = command;
  const argRows = args.map((arg): Row => [`  ${argumentName(arg.syntax)}`, arg.description]);
  const flagRows = Object.entries(flags).map(([key, flag]): Row => [
    `  ${flagSyntax(key, flag)}`,
    flagHelpWithDefault(flag),
  ]);
  flagRows.push(['  -h, --help', 'Show this help.']);
  const column = Math.max(...[...argRows, ...flagRows].map(([term]) => term.length)) + 2;
  const format = ([term, text]: Row): string => helpRow(term, text, column);
  const usage = `tocsin ${name} ${usageOf(command)}`.trimEnd();
  const paragraphs = `${summary}\n\n${description}`.trim().split('\n');
  return [
    `usage: ${usage}\n`,
    `${paragraphs.flatMap((paragraph) => wrapText(paragraph)).join('\n')}\n`,
    ...section('Arguments', argRows.map(format)),
    ...section('Flags', flagRows.map(format)),
    ...section(
      'Examples',
      examples.map((example) => `  ${example}\n`),
    ),
  ].join('\n');
}

function section(title: string, rows: readonly string[]): string[] {
  return rows.length === 0 ? [] : [`${title}:\n${rows.join('')}`];
}
