import { dirname, isAbsolute, join } from 'node:path';
import { readTree } from '../base/schema/schema.ts';
import { httpConfig, joinHttpPaths } from '../go/http-client/config/http-config-schema.ts';
import { DEFAULT_HTTP_CONFIG, type HttpConfig } from '../go/http-client/config/schema.ts';
import type { FileText } from './extension-files/texts.ts';
import { ProblemLocator } from './problem-locator.ts';
import { ConfigError, formatWarning } from './problem.ts';
import { readYaml } from '../go/yaml/document.ts';

/**
 * Parses a file whose root is an `http_config`, as for amtool's `--http.config.file`. Relative paths are resolved
 * against its directory.
 * @throws ConfigError with all problems found
 */
export function loadHttpConfig(
  { text, file }: FileText,
  onWarning: (message: string) => void,
): HttpConfig {
  const document = readYaml(text);
  const locator = new ProblemLocator(file, document);
  locator.checkDocument();
  for (const warning of locator.documentWarnings()) onWarning(formatWarning(warning));
  if (document.tree === undefined) return DEFAULT_HTTP_CONFIG;
  const result = readTree(httpConfig(), document.tree);
  if (!('value' in result))
    throw new ConfigError(result.issues.map((issue) => locator.problem(issue)));
  return joinHttpPaths(result.value ?? DEFAULT_HTTP_CONFIG, (path) =>
    path === '' || isAbsolute(path) ? path : join(dirname(file), path),
  );
}
