import { Scalar, type Tree } from '../../base/schema/scalar.ts';
import { type Issue, readTree, type Schema } from '../../base/schema/schema.ts';
import type { Steps } from '../../base/time-slices.ts';
import { readYaml, readYamlInSteps } from '../../base/yaml/document.ts';
import { nodeAt } from '../../base/yaml/source.ts';
import type { EnvExpander } from '../expand-env.ts';
import { ProblemLocator, type UnlocatedWarning } from '../problem-locator.ts';
import {
  byPosition,
  ConfigError,
  type ConfigProblem,
  type ConfigWarning,
  type Path,
} from '../problem.ts';
import { type Conflict, mergeFiles } from './merge.ts';
import { type Origin, originOf } from './origins.ts';
import { type ExtensionsText, filesOf, pathOf } from './texts.ts';

/**
 * Parses each file, and merges them.
 * @throws ConfigError with the syntax errors of all files, or else with the settings that several files have
 */
export function* parseExtensions(
  extensions: ExtensionsText,
  schema: Schema<unknown>,
  expander: EnvExpander | undefined,
): Steps<ExtensionsDocument> {
  const files: ProblemLocator[] = [];
  for (const { file, text } of filesOf(extensions))
    files.push(new ProblemLocator(file, yield* readYamlInSteps(text, expander?.expand), expander));
  const syntaxErrors = files.flatMap((each) => each.documentProblems());
  if (syntaxErrors.length > 0) throw new ConfigError(syntaxErrors);
  return new ExtensionsDocument(pathOf(extensions), files, schema);
}

/** The extensions files as one tree. Reports each path of that tree in the file that has the value. */
export class ExtensionsDocument {
  readonly files: readonly ProblemLocator[];
  readonly tree: Tree | undefined;
  readonly origin: Origin;
  readonly #byFile: ReadonlyMap<string, ProblemLocator>;

  /** @throws ConfigError */
  constructor(path: string, files: readonly ProblemLocator[], schema: Schema<unknown>) {
    this.files = files;
    this.#byFile = new Map(files.map((each) => [each.file, each]));
    const [first, ...others] = files.flatMap(({ file, document: { tree } }) =>
      tree === undefined ? [] : { file, tree },
    );
    const problems: ConfigProblem[] = [];
    const merged =
      first &&
      mergeFiles([first, ...others], (conflict) =>
        problems.push(...this.#explain(conflict, schema)),
      );
    if (problems.length > 0) throw new ConfigError(problems.sort(byPosition));
    this.tree = merged?.tree;
    const origin = merged?.origin ?? { file: path };
    this.origin = origin.children === undefined ? origin : { ...origin, file: path };
  }

  problem(issue: Issue): ConfigProblem {
    const { file, path } = originOf(this.origin, issue.path);
    const problem = this.#locatorOf(file).problem({ ...issue, path });
    const first = issue.code === 'duplicate_name' ? this.#firstDefinition(issue.path) : undefined;
    if (first === undefined || originOf(this.origin, first).file === file) return problem;
    const hint = ` (first defined in ${this.locationOf(first)})`;
    const { message, redacted } = problem;
    return {
      ...problem,
      message: message + hint,
      ...(redacted && { redacted: { ...redacted, message: redacted.message + hint } }),
    };
  }

  warning(warning: UnlocatedWarning): ConfigWarning {
    const { file, path } = originOf(this.origin, warning.path);
    return this.#locatorOf(file).warning({ ...warning, path });
  }

  /** For use within a message: `line 7`, or `teams/db.yml:7` if there are several files. */
  locationOf(mergedPath: Path): string {
    const { file, path } = originOf(this.origin, mergedPath);
    const line = this.#locatorOf(file).lineOf(path);
    return this.files.length === 1 ? `line ${line}` : `${file}:${line}`;
  }

  /** Values of different types conflict too. Only the schema knows which of them is wrong. */
  #explain({ path, first, others }: Conflict, schema: Schema<unknown>): readonly ConfigProblem[] {
    const wrongTypes = [first, ...others].flatMap((file) => {
      const locator = this.#locatorOf(file);
      return readTree(schema, locator.document.tree)
        .issues.filter((issue) => issue.code === 'wrong_kind' && issue.path.join() === path.join())
        .map((issue) => locator.problem(issue));
    });
    if (wrongTypes.length > 0) return wrongTypes;
    const message = `already set in ${first}:${this.#locatorOf(first).lineOf(path, true)}: set it in one file`;
    return others.map((file) =>
      this.#locatorOf(file).problem({ code: 'duplicate_key', message, path, known: [] }),
    );
  }

  /** `path` is that of a list item's name. */
  #firstDefinition(path: Path): Path | undefined {
    const listPath = path.slice(0, -2);
    const [list, name] = [nodeAt(this.tree, listPath), nodeAt(this.tree, path)];
    if (!Array.isArray(list) || !(name instanceof Scalar)) return undefined;
    const index = list.findIndex((item: Tree) => {
      const other = nodeAt(item, ['name']);
      return other instanceof Scalar && other.text === name.text;
    });
    return [...listPath, index, 'name'];
  }

  /** A problem with the whole of a directory is in none of its files. */
  #locatorOf(file: string): ProblemLocator {
    return this.#byFile.get(file) ?? new ProblemLocator(file, readYaml(''));
  }
}
