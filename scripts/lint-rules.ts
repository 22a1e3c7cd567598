// The project's own Oxlint rules. oxlint.config.ts says where each applies.

interface Context {
  report(problem: { readonly node: unknown; readonly message: string }): void;
}

/** `selector` is in the syntax of ESLint's `no-restricted-syntax`, which Oxlint lacks. */
const forbid = (selector: string, message: string): object => ({
  create: (context: Context) => ({
    [selector]: (node: unknown) => context.report({ node, message }),
  }),
});

const WALL_CLOCK =
  "MemberExpression[object.name='Date'][property.name='now'], NewExpression[callee.name='Date'][arguments.length=0]";

export default {
  meta: { name: 'tocsin' },
  rules: {
    'no-browser-clock': forbid(
      WALL_CLOCK,
      "use serverNow or useNow (base/now.ts): the browser's clock may be wrong.",
    ),
    'no-default-export': forbid('ExportDefaultDeclaration', 'use named exports.'),
    'no-enum': forbid('TSEnumDeclaration', 'use a union of string literals.'),
    'no-export-all': forbid(
      'ExportAllDeclaration',
      'no barrels: import the file that declares the name.',
    ),
    'no-math-random': forbid(
      "MemberExpression[object.name='Math'][property.name='random']",
      'take a Random (src/base/random.ts).',
    ),
    // Node.js runs files without decorators by stripping their types (scripts/swc.ts).
    'no-undecorated-parameter-property': forbid(
      ':matches(ClassDeclaration, ClassExpression)[decorators.length=0] > ClassBody > MethodDefinition > FunctionExpression > TSParameterProperty',
      'parameter properties are only for decorated classes: declare a field.',
    ),
    'no-wall-clock': forbid(
      WALL_CLOCK,
      'take a Clock (src/base/clock.ts) instead, so that tests run on virtual time.',
    ),
  },
};
