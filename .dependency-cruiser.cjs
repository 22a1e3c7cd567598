/** Imports point downward: a directory may import only the layers below its own. */
const layers = [
  ['main.ts', 'load-server.ts', 'server-bundle.ts'],
  ['tools'],
  ['app'],
  ['cli', 'web'],
  ['api'],
  ['on-call/responding'],
  ['audit'],
  ['config'],
  ['access', 'explain'],
  ['history/event-recorder'],
  ['history'],
  ['on-call/messages'],
  ['on-call/wiring'],
  ['on-call/readers'],
  ['on-call/escalation'],
  // Schedules and people, which refer to each other.
  ['on-call'],
  ['on-call/acknowledgements'],
  // The router. It knows on-call only by the interfaces that it declares.
  ['generation'],
  ['routing'],
  ['routing/dispatch'],
  ['routing/tree'],
  ['receivers/relay'],
  ['receivers'],
  ['muting/planned-silences'],
  ['muting/silences', 'muting/inhibition', 'muting/time-intervals'],
  ['notify/notify.module.ts'],
  ['notify/pipeline-builder.ts'],
  ['notify/delivery'],
  ['notify'],
  ['notify/log'],
  ['templates'],
  ['alerts/sources', 'alerts/expected', 'alerts/keep-firing'],
  ['alerts'],
  ['cluster'],
  ['state'],
  ['telemetry/tracing'],
  // Features declare their part of the extensions file with it.
  ['config/extension-section.ts'],
  ['labels', 'telemetry'],
  // Ports of Go's libraries, which know nothing of the product.
  ['go'],
  ['base'],
  // Shared by the server, the CLI and the web UI, so it depends on nothing.
  ['contract'],
];

const TEST_CODE = '\\.spec\\.ts$|/testing/';
/** The tools are commands, so the command table loads them, and the context has the types of their entry points. */
const COMMAND_REGISTRY = '^src/cli/(command-table|command)\\.ts$';
const directories = layers.flat();

/** Matches a directory without those of its subdirectories that have a layer of their own. */
function patternOf(directory) {
  const nested = directories.filter((other) => other.startsWith(`${directory}/`));
  return `^src/${nested.map((other) => `(?!${other}(/|$))`).join('')}${directory}(/|$)`;
}

const layerRules = layers.flatMap((layer, depth) =>
  layer.map((directory) => {
    const below = directory === 'web' ? ['contract'] : layers.slice(depth + 1).flat();
    const own = depth === 0 ? layer : [directory];
    return {
      name: `layer-${directory}`,
      severity: 'error',
      from: { path: patternOf(directory), pathNot: [TEST_CODE, COMMAND_REGISTRY] },
      to: { path: '^src/', pathNot: [...own, ...below].map(patternOf) },
    };
  }),
);

/** Algorithms, values, schemas and commands; see docs/internals/decisions/0001-pure-core.md. */
const PLAIN_TYPESCRIPT = [
  '^src/(cli|tools|templates|routing/tree|receivers/kinds|muting/time-intervals|contract)/',
  '^src/go/(?!http-client/(http-clients|http-client\\.module)\\.ts$)',
  '^src/base/(?!(provide|uuid-generator)\\.ts$)',
  '^src/labels/(?!(labels\\.module|interner)\\.ts$)',
  '^src/cluster/(?!(cluster\\.module|records/records(\\.metrics|\\.module)?)\\.ts$)',
  '^src/.*schema\\.ts$',
];

module.exports = {
  forbidden: [
    { name: 'no-cycles', severity: 'error', from: {}, to: { circular: true } },
    {
      name: 'no-orphans',
      severity: 'error',
      from: {
        orphan: true,
        path: '^src/',
        pathNot: '\\.spec\\.ts$|^src/main\\.ts$|\\.(d|docs)\\.ts$|^src/contract/',
      },
      to: {},
    },
    {
      name: 'no-zod-in-web',
      comment: 'The web UI imports only the types of the schemas, to keep zod out of its bundle.',
      severity: 'error',
      from: { path: '^src/web/' },
      to: {
        path: '^src/contract/',
        pathNot:
          '/(answer-scope|audit-actions|call-outcomes|error-page|group-by|listed-sources|paged-backups|person-timeline|recipient-names|related-silences|review-options|same-origin|severity)\\.ts$',
        dependencyTypesNot: ['type-only'],
      },
    },
    {
      name: 'only-zod-mini',
      comment: "Import 'zod/mini'. The classic API adds 450 kB to the bundle and slows startup.",
      severity: 'error',
      from: { path: '^src/' },
      to: { path: 'node_modules/zod/', pathNot: 'node_modules/zod/(mini|v4/core)/' },
    },
    {
      name: 'nest-runtime-at-the-edge',
      comment: 'Features use only decorators, so that they also run on virtual time without HTTP.',
      severity: 'error',
      from: { path: '^src/', pathNot: `^src/(app|api)/|${TEST_CODE}` },
      to: { path: 'node_modules/@nestjs/(?!common/)' },
    },
    {
      name: 'no-nest-in-plain-typescript',
      severity: 'error',
      from: { path: PLAIN_TYPESCRIPT, pathNot: TEST_CODE },
      to: { path: 'node_modules/@nestjs/' },
    },
    ...layerRules,
    {
      name: 'layer-command-registry',
      severity: 'error',
      from: { path: COMMAND_REGISTRY },
      to: { path: '^src/', pathNot: '^src/(cli|tools)/' },
    },
    {
      name: 'no-tools-in-server',
      comment: 'The layers alone would allow an import by way of the command registry.',
      severity: 'error',
      from: { path: '^src/app/(serve|options/serve-command)\\.ts$' },
      to: { path: '^src/tools/', reachable: true },
    },
    {
      name: 'only-web-imports-web',
      severity: 'error',
      from: { path: '^src/', pathNot: '^src/web/' },
      to: { path: '^src/web/' },
    },
    {
      // Descriptions are only for `npm run docs`; the server must not pay for loading them.
      name: 'no-descriptions-in-product',
      severity: 'error',
      from: { path: '^src/', pathNot: `\\.docs\\.ts$|${TEST_CODE}` },
      to: { path: '^src/.*\\.docs\\.ts$|^src/receivers/import-from-kind\\.ts$' },
    },
    {
      name: 'no-test-code-in-product',
      severity: 'error',
      from: { path: '^src/', pathNot: TEST_CODE },
      to: { path: `${TEST_CODE}|^test/` },
    },
  ],
  options: {
    doNotFollow: { path: 'node_modules' },
    tsPreCompilationDeps: true,
    tsConfig: { fileName: 'tsconfig.json' },
    enhancedResolveOptions: {
      exportsFields: ['exports'],
      conditionNames: ['import', 'node', 'default'],
    },
  },
};
