import type { Logger } from '../base/logger.ts';
import { CodedError, messageOf } from '../base/errors.ts';
import { nearest } from '../base/nearest.ts';
import type { Issue } from '../base/schema/schema.ts';
import { SECRET_TOKEN } from '../base/secret.ts';

/** The keys and indices from the root of a file to a value. */
export type Path = readonly (string | number)[];

/** A non-fatal problem in a valid configuration. */
export interface ConfigWarning {
  readonly code: string;
  /** Uses Alertmanager's wording where it has an equivalent. */
  readonly message: string;
  readonly file: string;
  /** 1-based. */
  readonly line: number;
  /** 1-based. */
  readonly column: number;
  /** Such as `route.routes[2].group_wait`. Empty for a problem with the whole file. */
  readonly path: string;
}

/** An error in a configuration file. */
export interface ConfigProblem extends ConfigWarning {
  /** For an unknown key, the most similar valid key. */
  readonly suggestion?: string;
  /** Replacements, if the message or the path quotes text that may be a secret. */
  readonly redacted?: RedactedText;
}

export type RedactedText = Pick<ConfigWarning, 'message' | 'path'>;

/** The message has one line per problem. It quotes the file, so the server applies `redactConfigError`. */
export class ConfigError extends CodedError {
  readonly problems: readonly ConfigProblem[];

  constructor(problems: readonly ConfigProblem[]) {
    super('config_invalid', problems.map(formatProblem).join('\n'));
    this.name = 'ConfigError';
    this.problems = problems;
  }
}

/** The form of an error of the main or extensions file that may be logged, stored or served. */
export function redactConfigError(error: unknown): unknown {
  return withoutSecrets(error, ' (tocsin check-config shows the redacted text)');
}

/** File errors quote the path, which is a private key if `key_file` was mistaken for `key`. */
const PEM_BLOCK = /-----BEGIN.*?(?:-----END[^-]*-----|$)/gs;

/** The message to log for an error of a file that `check-config` does not read. */
export function redactedMessage(error: unknown): string {
  return messageOf(withoutSecrets(error, '')).replace(PEM_BLOCK, SECRET_TOKEN);
}

function withoutSecrets(error: unknown, hint: string): unknown {
  if (!(error instanceof ConfigError)) return error;
  return new ConfigError(
    error.problems.map(({ redacted, ...problem }) =>
      redacted === undefined
        ? problem
        : { ...problem, message: redacted.message + hint, path: redacted.path },
    ),
  );
}

export function byPosition(a: ConfigWarning, b: ConfigWarning): number {
  if (a.file !== b.file) return a.file < b.file ? -1 : 1;
  return a.line - b.line || a.column - b.column;
}

/** `file:line:column: path: message`. */
export function formatProblem({ file, line, column, path, message }: ConfigProblem): string {
  const where = path === '' ? '' : `${path}: `;
  return `${file}:${line}:${column}: ${where}${message}`;
}

/** `formatProblem` followed by the code, which `check-config --ignore` accepts. */
export function formatWarning(warning: ConfigWarning): string {
  return `${formatProblem(warning)} [${warning.code}]`;
}

export function logWarning(logger: Logger, warning: ConfigWarning): void {
  const { message, code, file, line, path } = warning;
  logger.warn(message, { code, location: `${file}:${line}`, path });
}

/** Formats a path such as `routes[2].match["a b"]`. */
export function formatPath(path: Path): string {
  let out = '';
  for (const part of path) {
    if (typeof part === 'number') out += `[${part}]`;
    else if (!/^[\w-]+$/.test(part)) out += `[${JSON.stringify(part)}]`;
    else out += out === '' ? part : `.${part}`;
  }
  return out;
}

/** Keys that users expect in `email_configs`, and the real ones. */
const EMAIL_KEYS: ReadonlyMap<string, string> = new Map([
  ['subject', 'headers.Subject'],
  ['body', 'text'],
]);

/** Go's message for an unknown key, plus a spelling suggestion. */
export function unknownKeyMessage(issue: Issue): {
  readonly message: string;
  readonly suggestion: string | undefined;
} {
  const key = String(issue.path.at(-1) ?? '');
  const emailKey = issue.path.at(-3) === 'email_configs' ? EMAIL_KEYS.get(key) : undefined;
  const suggestion = emailKey ?? nearest(key, issue.known);
  const hint = suggestion === undefined ? '' : `, did you mean ${suggestion}?`;
  return { message: `field ${key} not found${hint}`, suggestion };
}
