import { CLIENT_FLAGS } from '../../cli/api-client.ts';
import type { Flags } from '../../cli/command.ts';
import { EXPAND_ENV_FLAG, EXTENSIONS_FLAG } from '../../cli/common-flags.ts';
import { FEATURES_FLAG } from '../../cli/features-flag.ts';

const { valueName, variable, aliases } = CLIENT_FLAGS['alertmanager.url'];

/** The flags of `tocsin on-call join` and `leave`. */
export const MEMBERSHIP_FLAGS = {
  'config.file': {
    valueName: 'file',
    description: 'Configuration file.',
    default: 'alertmanager.yml',
  },
  'config.extensions': { ...EXTENSIONS_FLAG, required: true },
  'config.expand-env': EXPAND_ENV_FLAG,
  from: {
    valueName: 'time',
    description:
      "Use the first handover at or after this time, such as 2027-02-01, in the schedule's time zone. Defaults to now.",
  },
  rotation: {
    valueName: 'name',
    description:
      'Change only the rotation with these active_time_intervals, or "default" for the one without any.',
    repeatable: true,
  },
  write: { description: 'Save the change to the extensions file.' },
  'enable-feature': FEATURES_FLAG,
  ...CLIENT_FLAGS,
  'alertmanager.url': {
    valueName,
    description: 'Server URL. Without it, no server is queried.',
    variable,
    aliases,
  },
} as const satisfies Flags;
