import { readTextFileSync } from '../base/node/text-file.ts';
import { Source } from '../alerts/sources/source.ts';
import { toValue } from '../go/text-template/values.ts';
import type { TemplateLibrary } from '../templates/template-library.ts';
import type { Config } from './config.ts';

/** @throws CodedError if a template of a source cannot be parsed */
export function buildSources(
  { extensions }: Pick<Config, 'extensions'>,
  library: TemplateLibrary,
): readonly Source[] {
  const deps = {
    renderer: (data: unknown) => {
      const value = toValue(data);
      return (template: string) => library.executeText(template, value);
    },
    readTextNow: readTextFileSync,
  };
  return (extensions?.sources ?? []).map((source) => new Source(source, deps));
}
