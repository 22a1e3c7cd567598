import { dirname, isAbsolute, join } from 'node:path';
import { messageOf } from '../../base/errors.ts';
import { readTextFile } from '../../base/node/text-file.ts';
import { type Issue, readTree } from '../../base/schema/schema.ts';
import { readYaml } from '../../go/yaml/document.ts';
import type { TestFileRequest } from './runner.ts';
import type { Config } from '../../config/config.ts';
import { readExtensions } from '../../config/extension-files/read.ts';
import type { LoadOptions } from '../../config/load.ts';
import { loadWithTeams } from '../../config/teams/load-teams.ts';
import { ProblemLocator } from '../../config/problem-locator.ts';
import { byPosition, ConfigError, formatWarning } from '../../config/problem.ts';
import { createMatcherParser, matcherModeOf } from '../../labels/matchers/matcher-parser.ts';
import { isDeclared } from '../../receivers/schema.ts';
import { type ConfigFactory, offlineConfig } from '../../app/virtual/offline-config.ts';
import { checkTests } from './checks.ts';
import { noticeNames } from './notices.ts';
import { type ConfigTest, testFileSchema } from './schema.ts';

/** A valid test file, with the configuration that it refers to. */
export interface LoadedTestFile {
  readonly tests: readonly ConfigTest[];
  readonly config: Config;
  readonly configOf: ConfigFactory;
  /** Returns `file:line:column` for a path in the test file. */
  readonly locate: (path: Issue['path']) => string;
}

/** Reads the test file, both configuration files and the templates, and nothing else. @throws CodedError */
export async function loadTestFile(request: TestFileRequest): Promise<LoadedTestFile> {
  const { file } = request;
  const mode = matcherModeOf(request.features);
  const document = readYaml(await readTextFile(file));
  const locator = new ProblemLocator(file, document);
  locator.checkDocument();
  for (const warning of locator.documentWarnings()) request.onWarning?.(formatWarning(warning));
  const result = readTree(testFileSchema(createMatcherParser(mode)), document.tree);
  if (!('value' in result)) throw errorOf(result.issues, locator);
  const { tests, ...given } = result.value;

  const read = async <T>(
    key: string,
    path: string,
    reader: (path: string) => Promise<T>,
  ): Promise<T> => {
    const resolved = isAbsolute(path) ? path : join(dirname(file), path);
    try {
      return await reader(resolved);
    } catch (error) {
      throw errorOf([issueAt([key], messageOf(error))], locator);
    }
  };
  const main = await read('config', given.config, async (path) => ({
    file: path,
    text: await readTextFile(path),
  }));
  const extensions =
    given.extensions === undefined
      ? undefined
      : await read('extensions', given.extensions, readExtensions);
  const config = await loadTestedConfig({ ...main, extensions, mode, env: given.env });
  const issues = checkTests(tests, {
    receivers: new Set(
      config.receivers
        .filter((each) => isDeclared(each) || each.contact !== undefined)
        .map(({ name }) => name),
    ),
    notices: noticeNames(config),
    requiresAssertions: request.mode === 'check',
  });
  if (issues.length > 0) throw errorOf(issues, locator);
  return {
    tests,
    config,
    configOf: await offlineConfig(config),
    locate: (path) => {
      const { line, column } = locator.problem(issueAt(path, ''));
      return `${file}:${line}:${column}`;
    },
  };
}

/** In a test, `env` takes the place of the flag that errors recommend. */
async function loadTestedConfig(options: LoadOptions): Promise<Config> {
  try {
    return (await loadWithTeams(options)).config;
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    throw new ConfigError(
      error.problems.map((problem) => ({
        ...problem,
        message: problem.message.replace('--config.expand-env', 'env in the test file'),
      })),
    );
  }
}

function issueAt(path: Issue['path'], message: string): Issue {
  return { code: 'invalid', message, path, known: [] };
}

function errorOf(issues: readonly Issue[], locator: ProblemLocator): ConfigError {
  const problems = issues.map((issue) => locator.problem(issue));
  return new ConfigError(problems.sort(byPosition));
}
