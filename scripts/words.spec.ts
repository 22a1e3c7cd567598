import { globSync, readFileSync } from 'node:fs';
import { describe, expect, it } from '@jest/globals';

/** What the code said before it spoke Alertmanager's words; of the code itself a lint rule sees to it. */
const words = JSON.parse(readFileSync('scripts/old-words.json', 'utf8')) as readonly string[];
const OLD_WORDS = new RegExp(`\\b(?:${words.join('|')})\\b`, 'i');

describe('the documentation', () => {
  it('says notify, notification and send, as Alertmanager’s does', () => {
    const files = globSync(['*.md', '{docs,src,test}/**/*.md', 'deploy/**/*.{md,yml}']);
    expect(files.length).toBeGreaterThan(20);
    const found = files.flatMap((file) =>
      readFileSync(file, 'utf8')
        .split('\n')
        .flatMap((line, i) => (OLD_WORDS.test(line) ? [`${file}:${i + 1}: ${line}`] : [])),
    );
    expect(found).toEqual([]);
  });
});
