import { Scalar, type Tree } from '../../base/schema/scalar.ts';
import type { Issue } from '../../base/schema/schema.ts';
import { readYaml } from '../../go/yaml/document.ts';
import { nodeAt } from '../../go/yaml/source.ts';
import { ProblemLocator, type UnlocatedWarning } from '../problem-locator.ts';
import type { ConfigProblem, ConfigWarning, Path } from '../problem.ts';
import { type Origin, originOf } from './origins.ts';

export interface MergedTree {
  readonly tree: Tree | undefined;
  readonly origin: Origin;
}

/** The locators of a configuration. Their paths are those of the merged files. */
export interface Locators {
  readonly main: MergedDocument;
  readonly extensions: MergedDocument | undefined;
}

/** The main file or the extensions as one tree. Reports each path of that tree in the file that has the value. */
export class MergedDocument {
  readonly tree: Tree | undefined;
  readonly origin: Origin;
  /** Excludes `teamFiles`. */
  readonly files: readonly ProblemLocator[];
  /** These contribute to both documents. */
  readonly teamFiles: readonly ProblemLocator[];
  readonly #byFile: ReadonlyMap<string, ProblemLocator>;

  constructor(
    { tree, origin }: MergedTree,
    files: readonly ProblemLocator[],
    teamFiles: readonly ProblemLocator[] = [],
  ) {
    this.tree = tree;
    this.origin = origin;
    this.files = files;
    this.teamFiles = teamFiles;
    this.#byFile = new Map([...files, ...teamFiles].map((each) => [each.file, each]));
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

  locate(mergedPath: Path): { readonly file: string; readonly path: Path; readonly line: number } {
    const { file, path } = originOf(this.origin, mergedPath);
    return { file, path, line: this.#locatorOf(file).lineOf(path) };
  }

  /** For use within a message: `line 7`, or `teams/db.yml:7` if there are several files. */
  locationOf(mergedPath: Path): string {
    const { file, line } = this.locate(mergedPath);
    return this.#byFile.size === 1 ? `line ${line}` : `${file}:${line}`;
  }

  isInTeamFile(mergedPath: Path): boolean {
    const locator = this.#byFile.get(originOf(this.origin, mergedPath).file);
    return locator !== undefined && !this.files.includes(locator);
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
