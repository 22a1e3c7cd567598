import type { Command, NamedCommand } from './command.ts';

/** Command loaders by name. A name of several words is a subcommand. */
export type CommandTable = Readonly<Record<string, () => Promise<Command>>>;

/** All commands, in the order of the help. They load lazily, so that none pays for the imports of another. */
export const COMMANDS: CommandTable = {
  'check-config': async () => (await import('./commands/check-config.ts')).checkConfig(),
  test: async () => (await import('../tools/config-test/command.ts')).testCommand,
  'replay record': async () => (await import('../tools/replay/record-command.ts')).replayRecord,
  'replay compare': async () => (await import('../tools/replay/compare-command.ts')).replayCompare,
  explain: async () => (await import('./commands/explain.ts')).explain,
  'config print': async () => (await import('./commands/config-print.ts')).configPrint,
  'config routes show': async () => (await import('./commands/config-routes.ts')).configRoutesShow,
  'config routes test': async () => (await import('./commands/config-routes.ts')).configRoutesTest,
  'alert add': async () => (await import('./commands/alert-add.ts')).alertAdd,
  'alert query': async () => (await import('./commands/alert-query.ts')).alertQuery,
  'silence add': async () => (await import('./commands/silence-add.ts')).silenceAdd,
  'silence query': async () => (await import('./commands/silence-query.ts')).silenceQuery,
  'silence expire': async () => (await import('./commands/silence-expire.ts')).silenceExpire,
  'silence update': async () => (await import('./commands/silence-update.ts')).silenceUpdate,
  'silence import': async () => (await import('./commands/silence-import.ts')).silenceImport,
  ack: async () => (await import('./commands/ack.ts')).ack,
  acks: async () => (await import('./commands/acks.ts')).acks,
  escalate: async () => (await import('./commands/escalate.ts')).escalate,
  page: async () => (await import('./commands/page.ts')).page,
  'on-call show': async () => (await import('./commands/on-call.ts')).onCallShow,
  'on-call override': async () => (await import('./commands/on-call.ts')).onCallOverride,
  'on-call swap': async () => (await import('./commands/on-call.ts')).onCallSwap,
  'on-call absence': async () => (await import('./commands/on-call.ts')).onCallAbsence,
  'on-call cancel': async () => (await import('./commands/on-call.ts')).onCallCancel,
  'on-call report': async () => (await import('./commands/on-call-report.ts')).onCallReport,
  'on-call join': async () => (await import('../tools/membership/commands.ts')).onCallJoin,
  'on-call leave': async () => (await import('../tools/membership/commands.ts')).onCallLeave,
  history: async () => (await import('./commands/history.ts')).history,
  audit: async () => (await import('./commands/audit.ts')).audit,
  'receivers test': async () => (await import('./commands/receivers-test.ts')).receiversTest,
  'sources test': async () => (await import('./commands/sources-test.ts')).sourcesTest,
  'template render': async () => (await import('./commands/template-render.ts')).templateRender(),
  import: async () => (await import('./commands/import.ts')).importCommand,
  export: async () => (await import('./commands/export.ts')).exportCommand,
  'state copy': async () => (await import('./commands/state-copy.ts')).stateCopy,
  completion: async () => (await import('./commands/completion.ts')).completion(loadCommands),
  version: async () => (await import('./commands/version.ts')).version,
};

/** Loads every command of a table. */
export function loadCommands(table: CommandTable = COMMANDS): Promise<readonly NamedCommand[]> {
  return Promise.all(
    Object.entries(table).map(async ([name, load]) => ({ name, command: await load() })),
  );
}
