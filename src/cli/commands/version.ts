import { BUILD_INFO } from '../../base/build-info.ts';
import { nodeRuntime } from '../../base/node/runtime.ts';
import { versionText } from '../../base/version-text.ts';
import { defineCommand } from '../command.ts';

export const version = defineCommand({
  summary: 'Show the version.',
  flags: {},
  run: (_flags, _args, { io }) => {
    io.out(versionText(BUILD_INFO, nodeRuntime()));
    return Promise.resolve(0);
  },
});
