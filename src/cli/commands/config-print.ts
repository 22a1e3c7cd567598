import { finish } from '../../base/time-slices.ts';
import { printYaml } from '../../go/yaml/print.ts';
import type { Config } from '../../config/config.ts';
import { printableTree } from '../../config/marshal/tree.ts';
import { redactConfigError } from '../../config/problem.ts';
import { discardsAlerts } from '../../config/warnings/receivers.ts';
import { isDeclared } from '../../receivers/schema.ts';
import { defineCommand } from '../command.ts';
import { loadRouteFiles, ROUTE_FILE_FLAGS } from '../route-files.ts';
import { printable } from '../text.ts';

/** `tocsin config print`. */
export const configPrint = defineCommand({
  summary: "Print the main file merged with the teams' files.",
  description:
    'Prints a file that Alertmanager loads, without the settings that only Tocsin has. Secrets are hidden, as in /api/v2/status. For a rollback, add --show-secrets, and save the result next to the main file, so that its relative paths still apply.',
  flags: {
    'config.file': {
      valueName: 'file',
      description: 'Main configuration file.',
      default: 'alertmanager.yml',
    },
    ...ROUTE_FILE_FLAGS,
    'show-secrets': {
      description: 'Print the values as written, including passwords and expanded variables.',
    },
  },
  examples: ['tocsin config print --config.extensions=extensions.yml --show-secrets'],
  run: async (flags, _args, { io }) => {
    const showsSecrets = flags['show-secrets'];
    const { config, locators } = await loadRouteFiles(flags['config.file'], flags).catch(
      (error: unknown) => {
        throw showsSecrets ? error : redactConfigError(error);
      },
    );
    const { tree } = locators.main;
    io.out(showsSecrets && tree ? finish(printYaml(printableTree(tree))) : config.marshalled);
    if (!showsSecrets)
      io.err('Secrets are hidden. For a file that can notify, add --show-secrets.\n');
    for (const name of receiversOnlyInTocsin(config))
      io.err(
        `warning: receiver "${printable(name)}" has no integration that Alertmanager supports, so it would discard its alerts\n`,
      );
    return 0;
  },
});

function receiversOnlyInTocsin({ receivers, extensions }: Config): readonly string[] {
  const added = new Map(
    extensions?.receivers.map(({ name, integrations }) => [name, integrations.length]),
  );
  return receivers
    .filter((each) => isDeclared(each) && !discardsAlerts(each))
    .filter(({ name, integrations }) => integrations.length === added.get(name))
    .map(({ name }) => name);
}
