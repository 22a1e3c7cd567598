import js from '@eslint/js';
import reactHooks from 'eslint-plugin-react-hooks';
import tseslint from 'typescript-eslint';

const clock = 'take a Clock (src/base/clock.ts) instead, so that tests run on virtual time';
const bannedGlobals = [
  { name: 'fetch', message: 'use the HttpSender port (src/http-client).' },
  { name: 'setTimeout', message: clock },
  { name: 'setInterval', message: clock },
  { name: 'setImmediate', message: clock },
  { name: 'performance', message: clock },
  { name: 'process', message: 'only main.ts, base/node and cli may touch the process.' },
];
const bannedSyntax = [
  { selector: 'TSEnumDeclaration', message: 'use a union of string literals.' },
  {
    // Node.js runs files without decorators by stripping their types (scripts/swc.ts).
    selector:
      ':matches(ClassDeclaration, ClassExpression)[decorators.length=0] > ClassBody > MethodDefinition > FunctionExpression > TSParameterProperty',
    message: 'parameter properties are only for decorated classes: declare a field.',
  },
  {
    selector: 'ExportAllDeclaration',
    message: 'no barrels: import the file that declares the name.',
  },
  { selector: 'ExportDefaultDeclaration', message: 'use named exports.' },
];
const bannedInPages = [
  ...bannedSyntax,
  {
    selector: "JSXAttribute[name.name='dangerouslySetInnerHTML']",
    message: 'Alert text is untrusted: let React escape it.',
  },
];
const wallClockReads = [
  "MemberExpression[object.name='Date'][property.name='now']",
  "NewExpression[callee.name='Date'][arguments.length=0]",
];
const bannedClock = [
  ...wallClockReads.map((selector) => ({ selector, message: clock })),
  {
    selector: "MemberExpression[object.name='Math'][property.name='random']",
    message: 'take a Random (src/base/random.ts).',
  },
];

export default tseslint.config(
  { ignores: ['dist/', 'build/', 'node_modules/', 'coverage/', 'release/', 'test/**/fixtures/'] },
  js.configs.recommended,
  {
    files: ['**/*.{ts,tsx}'],
    extends: [...tseslint.configs.strictTypeChecked],
    languageOptions: {
      parserOptions: {
        projectService: true,
        tsconfigRootDir: import.meta.dirname,
        // Stops `consistent-type-imports` from erasing the import of an injected class.
        emitDecoratorMetadata: true,
        experimentalDecorators: true,
      },
    },
    rules: {
      '@typescript-eslint/switch-exhaustiveness-check': 'error',
      '@typescript-eslint/explicit-module-boundary-types': 'error',
      '@typescript-eslint/consistent-type-imports': 'error',
      // Node.js cannot strip namespaces or `<Type>value`.
      '@typescript-eslint/no-namespace': 'error',
      '@typescript-eslint/consistent-type-assertions': 'error',
      '@typescript-eslint/require-await': 'off',
      // Abstract classes serve as injection tokens for interfaces, which are implemented structurally.
      '@typescript-eslint/no-unsafe-class-instance-assignment': 'off',
      '@typescript-eslint/restrict-template-expressions': ['error', { allowNumber: true }],
      '@typescript-eslint/no-extraneous-class': ['error', { allowWithDecorator: true }],
      '@typescript-eslint/no-confusing-void-expression': ['error', { ignoreArrowShorthand: true }],
      'no-restricted-syntax': ['error', ...bannedSyntax, ...bannedClock],
      'no-restricted-globals': ['error', ...bannedGlobals],
    },
  },
  {
    files: [
      'src/base/node/**',
      // Hands its intervals to @nestjs/schedule, which knows Node's own timers only.
      'src/app/nest-scheduler.ts',
      'src/**/testing/**',
      'src/**/*.spec.ts',
      'src/main.ts',
      'src/cli/**',
      'src/tools/{membership/change-membership,replay/record-command}.ts',
      'scripts/**',
      'test/**',
    ],
    rules: { 'no-restricted-globals': 'off', 'no-restricted-syntax': ['error', ...bannedSyntax] },
  },
  {
    files: ['src/**'],
    ignores: [
      'src/generation/**',
      'src/on-call/messages/**',
      'src/**/testing/**',
      'src/**/*.spec.ts',
    ],
    rules: {
      'no-restricted-properties': [
        'error',
        {
          property: 'generation',
          message: 'inject ActiveRoutes, ActiveGroups, ActiveReceivers or ActiveRoster.',
        },
      ],
    },
  },
  {
    // The browser's own timers and requests; `base/http.ts` alone makes the latter.
    files: ['src/web/**', 'scripts/*/page/**'],
    extends: [reactHooks.configs.flat['recommended-latest']],
    rules: {
      'no-restricted-globals': 'off',
      'no-restricted-syntax': ['error', ...bannedInPages],
    },
  },
  {
    files: ['src/web/**'],
    ignores: ['src/web/base/now.ts'],
    rules: {
      'no-restricted-syntax': [
        'error',
        ...bannedInPages,
        ...wallClockReads.map((selector) => ({
          selector,
          message: "use serverNow or useNow (base/now.ts): the browser's clock may be wrong.",
        })),
      ],
    },
  },
  {
    // Vite and Jest want a default export.
    files: ['vite.config.ts', 'test/support/jest-{environment,test-runner}.ts'],
    rules: { 'no-restricted-globals': 'off', 'no-restricted-syntax': 'off' },
  },
  {
    files: ['**/*.js'],
    languageOptions: {
      globals: Object.fromEntries(
        ['process', 'console', 'URL', 'fetch', 'AbortSignal'].map((name) => [name, 'readonly']),
      ),
    },
  },
);
