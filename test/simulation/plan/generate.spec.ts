import { join } from 'node:path';
import { describe, expect, it } from '@jest/globals';
import ts from 'typescript';
import { generatePlan } from './generate.ts';
import { alertsOf, type Plan } from './plan.ts';

const PLANS = Array.from({ length: 1000 }, (_, i) =>
  generatePlan(i, { database: i % 4 > 1, with: i % 10 === 0 ? ['keep-firing'] : [] }),
);

const file = join(import.meta.dirname, 'plan.ts');
const program = ts.createProgram([file], { strict: true, types: [], lib: ['lib.es5.d.ts'] });
const checker = program.getTypeChecker();

function planType(): ts.Type {
  const source = program.getSourceFile(file);
  const module = source && checker.getSymbolAtLocation(source);
  const symbol = module && checker.tryGetMemberInModuleExports('Plan', module);
  if (symbol === undefined) throw new Error(`${file} does not export Plan`);
  return checker.getDeclaredTypeOfSymbol(symbol);
}

/** The fields and union members of a type that none of the values has. An optional field must also be absent in one. */
function unreached(type: ts.Type, values: readonly unknown[], path: string): string[] {
  if (values.length === 0) return [path];
  if (type.isUnion())
    return type.types.flatMap((member) =>
      unreached(
        member,
        values.filter((value) => isMember(member, value)),
        `${path}(${checker.typeToString(kindOf(member) ?? member)})`,
      ),
    );
  const element = checker.isArrayLikeType(type) ? type.getNumberIndexType() : undefined;
  if (element !== undefined) return unreached(element, values.flat(), `${path}[]`);
  if (!(type.flags & (ts.TypeFlags.Object | ts.TypeFlags.Intersection))) return [];
  return type.getProperties().flatMap((field) =>
    unreached(
      checker.getTypeOfSymbol(field),
      values.map((value) => (value as Record<string, unknown>)[field.name]),
      `${path}.${field.name}`,
    ),
  );
}

function kindOf(type: ts.Type): ts.Type | undefined {
  const field = type.getProperty('kind');
  return field && checker.getTypeOfSymbol(field);
}

function isMember(type: ts.Type, value: unknown): boolean {
  if (type.isUnion()) return type.types.some((member) => isMember(member, value));
  if (type.isLiteral()) return value === type.value;
  // The encoding of a plan omits `false`.
  if (type === checker.getFalseType() || type.flags & ts.TypeFlags.Undefined) return !value;
  if (value === undefined || value === false) return false;
  const kind = kindOf(type);
  return kind === undefined || isMember(kind, (value as { kind: string }).kind);
}

describe('the generator', () => {
  it('reaches every field, sender and fault that a plan can express', () => {
    expect(unreached(planType(), PLANS, 'plan')).toEqual([]);
  });

  it('would miss a sender that no plan has', () => {
    const plans = PLANS.filter(({ senders }) => senders[0]?.program !== 'vmalert');
    expect(unreached(planType(), plans, 'plan')).toEqual([
      'plan.senders[].program("vmalert")',
      'plan.senders[].evalDelayMs(number)',
    ]);
  });

  it('uses Prometheus in most plans', () => {
    const plans = PLANS.filter(({ senders }) => senders[0]?.program === 'prometheus');
    expect(plans.length).toBeGreaterThan(PLANS.length / 2);
  });

  it('places more changes within seconds of the end of a fault than elsewhere', () => {
    const plans = Array.from({ length: 100 }, (_, i) => generatePlan(i, { with: ['stories'] }));
    const changesNear = (shiftMs: number): number => {
      const counts = plans.flatMap((plan) =>
        endsOfFaults(plan).map(
          (atMs) => changesOf(plan).filter((each) => Math.abs(each - atMs - shiftMs) < 5000).length,
        ),
      );
      return counts.reduce((sum, count) => sum + count) / counts.length;
    };
    expect(changesNear(0)).toBeGreaterThan(1.5 * changesNear(20_000));
  });
});

function endsOfFaults({ faults, disruptions, endMs }: Plan): number[] {
  return [
    ...faults.map(({ atMs, forMs }) => atMs + forMs),
    ...disruptions.map(({ atMs, downMs }) => atMs + downMs),
  ].filter((atMs) => atMs < endMs / 2);
}

/** When the alerts of the stories fire and resolve. */
function changesOf(plan: Plan): number[] {
  return alertsOf(plan)
    .filter(({ id }) => id.includes('/s'))
    .flatMap(({ firing, forMs = 0 }) => firing.flatMap(([fromMs, toMs]) => [fromMs + forMs, toMs]));
}
