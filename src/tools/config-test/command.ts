import { formatError, messageOf } from '../../base/errors.ts';
import { compileRe2 } from '../../go/regexp/regexp.ts';
import { defineCommand, UsageError } from '../../cli/command.ts';
import type { TestResult } from './runner.ts';
import { FEATURES_FLAG, parseFeaturesFlag } from '../../cli/features-flag.ts';
import { pluralize, printable } from '../../cli/text.ts';
import { formatActual, formatProblems, formatResult } from './result-text.ts';

/** `tocsin test`. */
export const testCommand = defineCommand({
  summary: 'Run unit tests for a configuration.',
  description:
    'Tests routing, timing, inhibition, silences and escalation on virtual time. Sends no notifications and needs no server. Exits with 1 if a test fails, a file is invalid or no test is selected.',
  args: [{ syntax: '<file...>', description: 'Test files.' }],
  flags: {
    run: {
      valueName: 'regex',
      description: 'Run only the tests whose name contains a match of this regular expression.',
    },
    print: {
      description:
        'Print the actual notifications in the format of expect, instead of checking assertions.',
    },
    'enable-feature': FEATURES_FLAG,
  },
  examples: [
    'tocsin test alertmanager.test.yml',
    'tocsin test --print --run=escalation *.test.yml',
  ],
  run: async (flags, files, { io, runTestFile }) => {
    const request = {
      features: parseFeaturesFlag(flags['enable-feature']),
      isSelected: nameFilter(flags.run ?? ''),
      mode: flags.print ? 'print' : 'check',
      onWarning: (message: string) => io.err(`warning: ${printable(message)}\n`),
    } as const;
    const results: TestResult[] = [];
    let invalidFiles = 0;
    for (const file of files) {
      io.out(flags.print ? `# ${printable(file)}\n` : `Testing '${printable(file)}'\n`);
      // With --print, standard output is only YAML.
      const report = (text: string): void => (flags.print ? io.err(text) : io.out(text));
      try {
        for (const result of await runTestFile({ ...request, file })) {
          results.push(result);
          if (flags.print && result.failures.length === 0) io.out(formatActual(result));
          else report(formatResult(result));
        }
      } catch (error) {
        invalidFiles++;
        report(formatProblems(formatError(error)));
      }
    }
    const failed = results.filter(({ failures }) => failures.length > 0).length;
    if (!flags.print && results.length > 0)
      io.out(`\n${results.length - failed} passed, ${failed} failed\n`);
    if (invalidFiles > 0) throw new Error(`failed to load ${pluralize(invalidFiles, 'file')}`);
    if (failed > 0) throw new Error(`${pluralize(failed, 'test')} failed`);
    if (results.length === 0) throw new Error(`no test matches --run=${flags.run ?? ''}`);
    return 0;
  },
});

function nameFilter(pattern: string): (name: string) => boolean {
  try {
    const regexp = compileRe2(pattern);
    return (name) => regexp.matcher(name).find();
  } catch (error) {
    throw new UsageError(`invalid --run: ${messageOf(error)}`);
  }
}
