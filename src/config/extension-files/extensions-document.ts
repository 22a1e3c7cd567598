import { readTree, type Schema } from '../../base/schema/schema.ts';
import type { Steps } from '../../base/time-slices.ts';
import { readYamlInSteps } from '../../go/yaml/document.ts';
import type { EnvExpander } from '../expand-env.ts';
import { ProblemLocator } from '../problem-locator.ts';
import { byPosition, ConfigError, type ConfigProblem } from '../problem.ts';
import { type Conflict, mergeFiles } from './merge.ts';
import { MergedDocument } from './merged-document.ts';
import { type ExtensionsText, filesOf, pathOf } from './texts.ts';

/**
 * Parses each file, and merges them.
 * @throws ConfigError with the syntax errors of all files, or else with the settings that several files have
 */
export function* parseExtensions(
  extensions: ExtensionsText,
  schema: Schema<unknown>,
  expander: EnvExpander | undefined,
): Steps<MergedDocument> {
  const files: ProblemLocator[] = [];
  for (const { file, text } of filesOf(extensions))
    files.push(new ProblemLocator(file, yield* readYamlInSteps(text, expander?.expand), expander));
  const syntaxErrors = files.flatMap((each) => each.documentProblems());
  if (syntaxErrors.length > 0) throw new ConfigError(syntaxErrors);

  const [first, ...others] = files.flatMap(({ file, document: { tree } }) =>
    tree === undefined ? [] : { file, tree },
  );
  const problems: ConfigProblem[] = [];
  const merged =
    first &&
    mergeFiles([first, ...others], (conflict) =>
      problems.push(...explain(conflict, files, schema)),
    );
  if (problems.length > 0) throw new ConfigError(problems.sort(byPosition));
  const file = pathOf(extensions);
  const { tree, origin = { file } } = merged ?? {};
  return new MergedDocument(
    { tree, origin: origin.children === undefined ? origin : { ...origin, file } },
    files,
  );
}

/** Values of different types conflict too. Only the schema knows which of them is wrong. */
function explain(
  { path, first, others }: Conflict,
  files: readonly ProblemLocator[],
  schema: Schema<unknown>,
): readonly ConfigProblem[] {
  const conflicting = files.filter(({ file }) => file === first || others.includes(file));
  const wrongTypes = conflicting.flatMap((locator) =>
    readTree(schema, locator.document.tree)
      .issues.filter((issue) => issue.code === 'wrong_kind' && issue.path.join() === path.join())
      .map((issue) => locator.problem(issue)),
  );
  if (wrongTypes.length > 0) return wrongTypes;
  const [firstLocator, ...otherLocators] = conflicting;
  const message = `already set in ${first}:${firstLocator?.lineOf(path, true)}: set it in one file`;
  return otherLocators.map((each) =>
    each.problem({ code: 'duplicate_key', message, path, known: [] }),
  );
}
