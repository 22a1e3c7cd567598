import type { TestFileRunner } from '../tools/config-test/runner.ts';
import type { HttpClient } from './http-client.ts';
import type { CliIo } from './io.ts';
import type { Replayer } from '../tools/replay/replayer.ts';
import type { StateCopier } from './state-copy.ts';

/** The dependencies of commands, supplied by main.ts or by a test. */
export interface CommandContext {
  readonly io: CliIo;
  /** `configFile` is the value of `--http.config.file`. */
  readonly openHttpClient: (configFile: string | undefined) => Promise<HttpClient>;
  /** Runs the server's own command line and returns its exit code. */
  readonly runServer: (args: readonly string[]) => Promise<number>;
  readonly copyState: StateCopier;
  readonly runTestFile: TestFileRunner;
  readonly replay: Replayer;
}

/** Declares a flag. Its key in `Flags` is its name without the leading hyphens. */
export interface Flag {
  readonly description: string;
  /** The placeholder in the help. A flag without one is a boolean. */
  readonly valueName?: string;
  readonly default?: string;
  /** The environment variable that replaces `default`, unless it is empty. */
  readonly variable?: string;
  readonly choices?: readonly string[];
  readonly required?: true;
  readonly repeatable?: true;
  /** Other spellings and their expansions, such as `{ '--json': '--format=json' }`. */
  readonly aliases?: Readonly<Record<string, string>>;
}

/** The flags of a command, by name. */
export type Flags = Readonly<Record<string, Flag>>;

type Value<F> = F extends { readonly choices: readonly (infer Choice)[] } ? Choice : string;

type FlagValue<F> = F extends { readonly repeatable: true }
  ? readonly Value<F>[]
  : F extends { readonly default: string } | { readonly required: true }
    ? Value<F>
    : F extends { readonly valueName: string }
      ? Value<F> | undefined
      : boolean;

/** The parsed values of declared flags. */
export type FlagValues<F extends Flags> = { readonly [Name in keyof F]: FlagValue<F[Name]> };

/** Declares a positional argument. */
interface Argument {
  /** `<name>` is required and `[name]` is optional; `...` after the name accepts several values. */
  readonly syntax: string;
  readonly description: string;
}

/** Everything that parsing, help, the reference page and the man page know about a command. */
export interface Command<F extends Flags = Flags> {
  /** One line for the list of commands. */
  readonly summary: string;
  readonly description?: string;
  /** Whether this subcommand runs if none is named. */
  readonly isDefault?: true;
  readonly args?: readonly Argument[];
  readonly flags: F;
  readonly examples?: readonly string[];
  /** Returns the exit code. A thrown `UsageError` exits with 2, any other error with 1. */
  run(flags: FlagValues<F>, args: readonly string[], context: CommandContext): Promise<number>;
}

/** A loaded row of the command table. */
export interface NamedCommand {
  readonly name: string;
  readonly command: Command;
}

/** Infers the types of `run`'s flags from their declarations. */
export function defineCommand<const F extends Flags>(command: Command<F>): Command {
  return command;
}

/** An invalid command line. */
export class UsageError extends Error {}

/** `[name...]` without its brackets and dots. */
export function argumentName(syntax: string): string {
  return syntax.slice(1, -1).replace(/\.{3}$/, '');
}

/** Formats a flag for help: `--from=<time>`. */
export function flagSyntax(name: string, { valueName }: Flag): string {
  return valueName === undefined ? `--${name}` : `--${name}=<${valueName}>`;
}

/** A flag's description followed by its constraints and aliases. */
export function flagHelp(flag: Flag): string {
  const aliases = Object.entries(flag.aliases ?? {}).map(([alias, expansion]) =>
    expansion.includes('=') ? `${alias} is short for ${expansion}.` : `Alias: ${alias}.`,
  );
  return [
    flag.description,
    ...(flag.choices === undefined ? [] : [`One of: ${flag.choices.join(', ')}.`]),
    ...(flag.variable === undefined ? [] : [`Can also be set with $${flag.variable}.`]),
    ...(flag.required ? ['Required.'] : []),
    ...(flag.repeatable ? ['Repeatable.'] : []),
    ...aliases,
  ].join(' ');
}

/** `flagHelp` for output that has no separate column for defaults. */
export function flagHelpWithDefault(flag: Flag): string {
  return `${flagHelp(flag)}${flag.default === undefined ? '' : ` Default: ${flag.default}`}`;
}

/** The usage line after the command's name: required flags, other flags, arguments. */
export function usageOf({ flags, args = [] }: Command): string {
  const entries = Object.entries(flags);
  const required = entries.filter(([, flag]) => flag.required);
  return [
    ...required.map(([name, flag]) => flagSyntax(name, flag)),
    ...(entries.length > required.length ? ['[<flags>]'] : []),
    ...args.map(({ syntax }) => syntax),
  ].join(' ');
}
