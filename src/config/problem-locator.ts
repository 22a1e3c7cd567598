import { Scalar } from '../base/schema/scalar.ts';
import type { Issue } from '../base/schema/schema.ts';
import { copyPasteHint } from './copy-paste-hint.ts';
import { type EnvExpander, expandedValueMessage, firstReference } from './expand-env.ts';
import { ConfigError, formatPath, unknownKeyMessage } from './problem.ts';
import type { ConfigProblem, ConfigWarning, Path, RedactedText } from './problem.ts';
import { redactProblem, redactSyntaxProblem } from './redact-problem.ts';
import { scalarsOf } from './scalars.ts';
import { valueHint } from './value-hints.ts';
import { overindentedKey } from './yaml-hints.ts';
import { Lines, nodeAt } from '../go/yaml/source.ts';
import type { Position, YamlDocument, YamlProblem } from '../go/yaml/source.ts';

/** A warning with a path, but no line and column yet. */
export interface UnlocatedWarning {
  readonly code: string;
  readonly message: string;
  readonly path: Path;
}

/** Issues that are reported at the key instead of its value. */
const KEY_ISSUE_CODES = new Set([
  'unknown_key',
  'extension_key',
  'shared_key',
  'duplicate_key',
  'bad_label_name',
]);

/** YAML reads the braces of an unquoted `${NAME}` in a flow collection as syntax. */
const REFERENCE_IN_FLOW = /^[^'"[{]*(?<!\$)[[{][^'"]*\$\{/;

const IGNORED_DOCUMENT =
  'only the first YAML document is read, so the rest of the file is ignored; remove the separator, or the text after it';
const IGNORED_ACCESS =
  'access section is ignored, because only the first YAML document is read; move it to the first document of the extensions file';

/** Adds the file, line and column to issues and warnings, and keeps expanded values out of their messages. */
export class ProblemLocator {
  readonly file: string;
  readonly document: YamlDocument;
  readonly #expander: EnvExpander | undefined;
  #lines: Lines | undefined;

  constructor(file: string, document: YamlDocument, expander?: EnvExpander) {
    this.#expander = expander;
    this.file = file;
    this.document = document;
  }

  get expandsEnv(): boolean {
    return this.#expander !== undefined;
  }

  lineOf(path: Path, atKey = false): number {
    return this.#locate(path, atKey).line;
  }

  /** @throws ConfigError with the `documentProblems` */
  checkDocument(): void {
    const problems = this.documentProblems();
    if (problems.length > 0) throw new ConfigError(problems);
  }

  /** Syntax errors, or an ignored `access` section, which would leave the server open. */
  documentProblems(): readonly ConfigProblem[] {
    const { problems, ignored } = this.document;
    if (problems.length > 0) return problems.map((problem) => this.#syntaxProblem(problem));
    const offset = ignored?.keys.get('access');
    return offset === undefined ? [] : [this.#ignoredAt(offset, IGNORED_ACCESS)];
  }

  documentWarnings(): readonly ConfigWarning[] {
    const { ignored } = this.document;
    return ignored === undefined ? [] : [this.#ignoredAt(ignored.offset, IGNORED_DOCUMENT)];
  }

  problem(issue: Issue): ConfigProblem {
    const { code, path } = issue;
    const { message, suggestion } =
      code === 'unknown_key'
        ? unknownKeyMessage(issue)
        : { message: this.#valueMessage(issue), suggestion: undefined };
    const location = this.#locate(path, KEY_ISSUE_CODES.has(code));
    const redacted = redactProblem({ code, message, path }, this.document.tree);
    const hint = valueHint(issue);
    return this.#complete(
      {
        code,
        message: message + hint,
        ...location,
        ...(suggestion === undefined ? {} : { suggestion }),
      },
      { message: redacted.message + hint, path: formatPath(redacted.path) },
    );
  }

  #syntaxProblem(problem: YamlProblem): ConfigProblem {
    const { code, excerpt } = problem;
    const { position, hint } = this.#causeOf(problem);
    const redacted = redactSyntaxProblem(problem) + hint;
    const isExpanded = this.expandsEnv && !this.document.text.includes(excerpt ?? '');
    const message = isExpanded ? redacted : problem.message + hint;
    return this.#complete(
      { code, message, file: this.file, ...position, path: '' },
      { message: redacted, path: '' },
    );
  }

  /** The position and the remedy of a common mistake; otherwise the parser's position. */
  #causeOf({ code, message, offset }: YamlProblem): { position: Position; hint: string } {
    const position = this.#positionAt(offset);
    if (code !== 'yaml_syntax') return { position, hint: '' };
    if (REFERENCE_IN_FLOW.test(this.#lineIndex.textOf(position.line)))
      return { position, hint: ' (inside { } or [ ], put ${NAME} in quotes)' };
    const isNested = message.includes('mapping values are not allowed');
    const key = isNested ? overindentedKey(this.#lineIndex, position) : undefined;
    if (key === undefined) return { position, hint: '' };
    const hint = ` (this key is indented more than the one on line ${position.line}, which has a value)`;
    return { position: key, hint };
  }

  warning({ code, message, path }: UnlocatedWarning): ConfigWarning {
    return { code, message: this.#redactVariables(message, path), ...this.#locate(path, false) };
  }

  #ignoredAt(offset: number, message: string): ConfigWarning {
    const position = this.#positionAt(offset);
    return { code: 'document_ignored', message, file: this.file, ...position, path: '' };
  }

  /** Adds the hint for the problem's line, and the redacted form if it differs. */
  #complete(problem: ConfigProblem, redacted: RedactedText): ConfigProblem {
    const { message, path, line } = problem;
    const hinted = { ...problem, message: this.#withHint(message, line) };
    if (redacted.message === message && redacted.path === path) return hinted;
    return {
      ...hinted,
      redacted: { ...redacted, message: this.#withHint(redacted.message, line) },
    };
  }

  #valueMessage({ code, message, path }: Issue): string {
    const { sources, tree } = this.document;
    const node = nodeAt(tree, path);
    if (!(node instanceof Scalar)) return this.#redactVariables(message, path);
    if (this.#expander === undefined) {
      const reference = firstReference(node.text);
      if (reference === undefined) return message;
      return `${message} (${reference} is expanded only with --config.expand-env)`;
    }
    const reference = firstReference(sources.beforeSubstitution(node) ?? '');
    if (reference === undefined) return this.#redactVariables(message, path);
    return expandedValueMessage(code, message, reference);
  }

  #redactVariables(message: string, path: Path): string {
    if (this.#expander === undefined) return message;
    const { sources, text, tree } = this.document;
    const expanded = [...scalarsOf(nodeAt(tree, path), path)]
      .filter(({ scalar }) => sources.beforeSubstitution(scalar) !== undefined)
      .map(({ scalar }) => scalar.text);
    return this.#expander.redact(message, { fileText: text, expanded });
  }

  get #lineIndex(): Lines {
    return (this.#lines ??= new Lines(this.document.text));
  }

  #positionAt(offset: number): Position {
    return this.#lineIndex.positionAt(offset);
  }

  /** Appends the likely cause if the line has a copy-and-paste artifact. */
  #withHint(message: string, line: number): string {
    const hint = copyPasteHint(this.#lineIndex.textOf(line));
    return hint === undefined ? message : `${message} (${hint})`;
  }

  #locate(path: Path, atKey: boolean): Pick<ConfigProblem, 'file' | 'line' | 'column' | 'path'> {
    const { sources, tree } = this.document;
    const position = this.#positionAt(sources.locate(tree, path, atKey));
    return { file: this.file, ...position, path: formatPath(path) };
  }
}
