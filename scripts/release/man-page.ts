import { serverFlagSyntax } from '../../src/base/flags/flag-help.ts';
import { flagEntries } from '../../src/base/flags/flag-table.ts';
import {
  flagHelpWithDefault,
  flagSyntax,
  type NamedCommand,
  usageOf,
} from '../../src/cli/command.ts';
import type { Release } from './sbom.ts';

/** Renders `man tocsin` in troff. */
export function manPage({ version, date }: Release, commands: readonly NamedCommand[]): string {
  const synopsis = [
    'tocsin [serve] [<flags>]',
    ...commands.map(({ name, command }) => `tocsin ${name} ${usageOf(command)}`.trim()),
    'tocsin help [command]',
  ];
  return [
    `.TH TOCSIN 1 "${date.slice(0, 10)}" "tocsin ${version}"`,
    '.SH NAME',
    'tocsin \\- a notification router for alerts, compatible with Prometheus Alertmanager',
    '.SH SYNOPSIS',
    ...synopsis.flatMap((line) => [escaped(line), '.br']),
    '.SH DESCRIPTION',
    'Tocsin receives alerts from Prometheus, groups them and sends notifications. Without a command, it runs the server.',
    'Its flags, configuration file and API are compatible with Alertmanager.',
    '.SH OPTIONS',
    ...flagEntries().flatMap(([, flag]) => item(serverFlagSyntax(flag), flag.help)),
    '.SH COMMANDS',
    ...commands.flatMap(commandSection),
    '.SH SIGNALS',
    ...item('HUP', 'Reloads the configuration. If it is invalid, the previous one stays active.'),
    ...item(
      'INT, TERM',
      'Shuts down gracefully. Another signal, more than a second later, exits immediately.',
    ),
    '.SH EXIT STATUS',
    '0 on success, 1 on failure, 2 for invalid flags or arguments of a command other than serve.',
    '.SH FILES',
    ...item('/etc/tocsin/tocsin.yml', 'Configuration file of the service.'),
    ...item('/etc/default/tocsin', 'Additional server flags.'),
    ...item('/var/lib/tocsin', 'Data directory.'),
    '',
  ].join('\n');
}

function commandSection({ name, command }: NamedCommand): readonly string[] {
  const { summary, description = '', args = [], flags } = command;
  return [
    `.SS ${escaped(name)}`,
    escaped(`${summary} ${description}`.trim()),
    ...args.flatMap((arg) => item(arg.syntax, arg.description)),
    ...Object.entries(flags).flatMap(([flagName, flag]) =>
      item(flagSyntax(flagName, flag), flagHelpWithDefault(flag)),
    ),
  ];
}

function item(name: string, text: string): readonly string[] {
  return ['.TP', bold(name), escaped(text)];
}

function bold(text: string): string {
  return `\\fB${escaped(text)}\\fR`;
}

/** Escapes a line so that troff prints it literally. */
function escaped(text: string): string {
  return text
    .replaceAll('\\', '\\e')
    .replaceAll('-', '\\-')
    .replace(/^([.'])/, '\\&$1');
}
