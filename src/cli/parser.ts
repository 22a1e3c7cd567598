import { processEnvironment } from '../base/node/runtime.ts';
import {
  argumentName,
  type Command,
  type Flag,
  type Flags,
  type FlagValues,
  UsageError,
} from './command.ts';
import type { NormalizedArgs } from './normalize-args.ts';
import { redactArgument } from './redact-argument.ts';
import { didYouMean } from './suggestion.ts';

/** Validates the arguments that follow a command's name, and returns the value of each flag. @throws UsageError */
export function parseCommand(
  command: Command,
  { flags, positionals }: NormalizedArgs,
): FlagValues<Flags> {
  const declared = Object.entries(command.flags);
  const values = declared.map(([name, flag]) => [name, flagValue(name, flag, flags)] as const);
  // Before the other checks, so that a missing flag or argument does not hide a misspelled flag.
  checkKnownFlags(flags, Object.keys(command.flags));
  checkArgumentCount(command, positionals);
  for (const [name, { required }] of declared)
    if (required && !flags.some((arg) => arg.startsWith(`--${name}=`)))
      throw new UsageError(`missing required flag --${name}`);
  return Object.fromEntries(values) as FlagValues<Flags>;
}

function flagValue(
  name: string,
  { valueName, choices, repeatable, variable, default: defaultValue }: Flag,
  given: readonly string[],
): boolean | string | readonly string[] | undefined {
  if (!repeatable && given.filter((arg) => nameOf(arg) === `--${name}`).length > 1)
    throw new UsageError(`flag '${name}' cannot be repeated`);
  if (valueName === undefined) return given.includes(`--${name}`);
  const prefix = `--${name}=`;
  const values = given
    .filter((arg) => arg.startsWith(prefix))
    .map((arg) => arg.slice(prefix.length));
  for (const value of values)
    if (choices?.includes(value) === false) {
      const expected = `expected one of ${choices.join(', ')}`;
      throw new UsageError(`invalid --${name} ${JSON.stringify(value)}: ${expected}`);
    }
  const fallback = (variable && processEnvironment()[variable]) || defaultValue;
  return repeatable ? values : (values[0] ?? fallback);
}

function nameOf(arg: string): string {
  return arg.replace(/=.*/s, '');
}

function checkKnownFlags(given: readonly string[], names: readonly string[]): void {
  const known = names.map((name) => `--${name}`);
  const unknown = given.map(nameOf).find((arg) => !known.includes(arg));
  if (unknown !== undefined)
    throw new UsageError(
      `unknown flag '${redactArgument(unknown)}'${didYouMean(unknown, [...known, '--help']) ?? ''}`,
    );
}

function checkArgumentCount({ args = [] }: Command, given: readonly string[]): void {
  const missing = args[given.length]?.syntax;
  if (missing?.startsWith('<') === true)
    throw new UsageError(`missing required argument '${argumentName(missing)}'`);
  if (given.length <= args.length || args.some(({ syntax }) => syntax.includes('...'))) return;
  const expected = `${args.length} argument${args.length === 1 ? '' : 's'}`;
  throw new UsageError(
    `too many arguments: expected ${expected} but got ${given.length}: ${given.join(', ')}`,
  );
}
