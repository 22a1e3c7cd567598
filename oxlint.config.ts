import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { defineConfig } from 'oxlint';
import { hasDecorators } from './scripts/swc.ts';

const clock = 'take a Clock (src/base/clock.ts) instead, so that tests run on virtual time';
const bannedGlobals = [
  { name: 'fetch', message: 'use the HttpSender port (src/go/http-client).' },
  { name: 'setTimeout', message: clock },
  { name: 'setInterval', message: clock },
  { name: 'setImmediate', message: clock },
  { name: 'performance', message: clock },
  { name: 'process', message: 'only main.ts, base/node and cli may touch the process.' },
];
const withoutBannedGlobals = {
  'no-restricted-globals': 'off',
  'tocsin/no-wall-clock': 'off',
  'tocsin/no-math-random': 'off',
} as const;

const decoratedFiles = globSync('{src,scripts,test}/**/*.ts', { cwd: import.meta.dirname }).filter(
  (path) => hasDecorators(readFileSync(join(import.meta.dirname, path), 'utf8')),
);

export default defineConfig({
  ignorePatterns: ['test/**/fixtures/'],
  options: { typeAware: true, denyWarnings: true, reportUnusedDisableDirectives: 'error' },
  plugins: ['typescript', 'react'],
  jsPlugins: ['./scripts/lint-rules.ts'],
  categories: { correctness: 'error' },
  // With `correctness` and the first override, these make up ESLint's `recommended` and typescript-eslint's `strictTypeChecked`.
  rules: {
    'no-array-constructor': 'error',
    'no-case-declarations': 'error',
    'no-empty': 'error',
    'no-fallthrough': 'error',
    'no-prototype-builtins': 'error',
    'no-regex-spaces': 'error',
    'no-unexpected-multiline': 'error',
    'no-useless-assignment': 'error',
    'no-useless-constructor': 'error',
    'no-var': 'error',
    'prefer-const': 'error',
    'prefer-rest-params': 'error',
    'prefer-spread': 'error',
    'preserve-caught-error': 'error',
    // The compiler checks TypeScript for it, and unlike the rule accepts a type assertion.
    'no-unsafe-optional-chaining': 'off',
    // The default order is fine for the lists that specs compare.
    'typescript/require-array-sort-compare': 'off',
    'no-restricted-globals': ['error', ...bannedGlobals],
    'tocsin/no-default-export': 'error',
    'tocsin/no-enum': 'error',
    'tocsin/no-export-all': 'error',
    'tocsin/no-math-random': 'error',
    'tocsin/no-undecorated-parameter-property': 'error',
    'tocsin/no-wall-clock': 'error',
  },
  overrides: [
    {
      files: ['**/*.{ts,tsx}'],
      rules: {
        'typescript/ban-ts-comment': ['error', { minimumDescriptionLength: 10 }],
        'typescript/consistent-type-assertions': 'error',
        'typescript/consistent-type-imports': 'error',
        'typescript/explicit-module-boundary-types': 'error',
        'typescript/no-confusing-void-expression': ['error', { ignoreArrowShorthand: true }],
        'typescript/no-deprecated': 'error',
        'typescript/no-dynamic-delete': 'error',
        'typescript/no-empty-object-type': 'error',
        'typescript/no-explicit-any': 'error',
        'typescript/no-extraneous-class': ['error', { allowWithDecorator: true }],
        'typescript/no-generated-empty-object-type': 'error',
        'typescript/no-invalid-void-type': 'error',
        'typescript/no-misused-promises': 'error',
        'typescript/no-mixed-enums': 'error',
        'typescript/no-namespace': 'error',
        'typescript/no-non-null-asserted-nullish-coalescing': 'error',
        'typescript/no-non-null-assertion': 'error',
        'typescript/no-require-imports': 'error',
        'typescript/no-unnecessary-boolean-literal-compare': 'error',
        'typescript/no-unnecessary-condition': 'error',
        'typescript/no-unnecessary-template-expression': 'error',
        'typescript/no-unnecessary-type-annotations': 'error',
        'typescript/no-unnecessary-type-arguments': 'error',
        'typescript/no-unnecessary-type-assertion': 'error',
        'typescript/no-unnecessary-type-constraint': 'error',
        'typescript/no-unnecessary-type-conversion': 'error',
        'typescript/no-unnecessary-type-parameters': 'error',
        'typescript/no-unsafe-argument': 'error',
        'typescript/no-unsafe-assignment': 'error',
        'typescript/no-unsafe-call': 'error',
        'typescript/no-unsafe-enum-assignment': 'error',
        'typescript/no-unsafe-enum-comparison': 'error',
        'typescript/no-unsafe-function-type': 'error',
        'typescript/no-unsafe-member-access': 'error',
        'typescript/no-unsafe-never': 'error',
        'typescript/no-unsafe-return': 'error',
        'typescript/only-throw-error': 'error',
        'typescript/prefer-literal-enum-member': 'error',
        'typescript/prefer-promise-reject-errors': 'error',
        'typescript/prefer-reduce-type-parameter': 'error',
        'typescript/prefer-return-this-type': 'error',
        'typescript/related-getter-setter-pairs': 'error',
        'typescript/restrict-comparison-operands': 'error',
        'typescript/restrict-plus-operands': [
          'error',
          {
            allowAny: false,
            allowBoolean: false,
            allowNullish: false,
            allowNumberAndString: false,
            allowRegExp: false,
          },
        ],
        'typescript/restrict-template-expressions': ['error', { allowNumber: true }],
        'typescript/return-await': ['error', 'error-handling-correctness-only'],
        'typescript/switch-exhaustiveness-check': 'error',
        'typescript/unified-signatures': 'error',
        'typescript/use-unknown-in-catch-callback-variable': 'error',
      },
    },
    {
      files: ['src/web/**', 'scripts/*/page/**'],
      rules: {
        // Alert text is untrusted.
        'react/no-danger': 'error',
        'react/rules-of-hooks': 'error',
        'react/unsupported-syntax': 'error',
      },
    },
    {
      // The rule would erase the import of an injected class, which the decorator metadata needs.
      files: decoratedFiles,
      rules: { 'typescript/consistent-type-imports': 'off' },
    },
    {
      files: [
        'src/base/node/**',
        'src/go/{dns/node-resolver.ts,tls/**,zones/machine-zone.ts}',
        // Hands its intervals to @nestjs/schedule, which knows Node's own timers only.
        'src/app/nest-scheduler.ts',
        'src/**/testing/**',
        'src/**/*.spec.ts',
        'src/main.ts',
        'src/cli/**',
        'src/tools/{membership/change-membership,replay/record-command}.ts',
        'scripts/**',
        'test/**',
        '*.config.{js,ts}',
        'deploy/**',
        // The browser's own timers and requests; `base/http.ts` alone makes the latter.
        'src/web/**',
      ],
      rules: withoutBannedGlobals,
    },
    {
      files: ['src/web/**'],
      excludeFiles: ['src/web/base/now.ts'],
      rules: { 'tocsin/no-browser-clock': 'error' },
    },
    {
      files: ['src/**'],
      excludeFiles: [
        'src/generation/**',
        'src/on-call/{messages,readers,wiring}/**',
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
      // The tools that load these files require a default export.
      files: [
        '*.config.{js,ts}',
        'scripts/{jest-global-setup.js,lint-rules.ts}',
        'test/support/jest-{environment,test-runner}.ts',
      ],
      rules: { 'tocsin/no-default-export': 'off' },
    },
    {
      // The compiler does not check these.
      files: ['**/*.{js,cjs}'],
      env: { node: true },
      rules: {
        'no-undef': 'error',
        'no-redeclare': 'error',
        'no-unsafe-optional-chaining': 'error',
      },
    },
  ],
});
