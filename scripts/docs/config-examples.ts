import { codeBlocks } from './markdown.ts';

/** Used for an extensions example that no main file precedes on its page. */
const MINIMAL_MAIN_FILE = 'route: { receiver: team }\nreceivers: [{ name: team }]\n';

export interface ConfigExample {
  readonly main: string;
  readonly extensions?: string;
}

/**
 * The complete configuration examples of a page. A YAML block is a main file if it starts with `# alertmanager.yml` or has both
 * `route` and `receivers`. It is an extensions file, for the last main file above it, if it starts with `# extensions.yml`.
 * Any other block is a fragment.
 */
export function configExamples(markdown: string): ConfigExample[] {
  const examples: ConfigExample[] = [];
  let main = MINIMAL_MAIN_FILE;
  for (const { language, text } of codeBlocks(markdown)) {
    if (language !== 'yaml' && language !== 'yml') continue;
    if (text.startsWith('# extensions.yml\n')) {
      examples.push({ main, extensions: text });
    } else if (isMainFile(text)) {
      main = text;
      examples.push({ main });
    }
  }
  return examples;
}

function isMainFile(text: string): boolean {
  // A team's file has the same keys. `many-teams.spec.ts` tests those.
  if (text.startsWith('# teams/')) return false;
  return (
    text.startsWith('# alertmanager.yml\n') || (/^route:/m.test(text) && /^receivers:/m.test(text))
  );
}
