import type { Charge } from './limits.ts';
import { ANY, funcOf } from './types.ts';
import type { Call, FuncType, GoType } from './types.ts';
import { GoFunc } from './values.ts';

/** The functions a template may call by name. */
export type FuncMap = Readonly<Record<string, GoFunc>>;

/**
 * Declares a template function. Arguments are checked against `params` first, so `call` may declare
 * the matching JavaScript types: `func([STRING], (s: string) => s.toUpperCase(), STRING)`. `call`
 * throws where the Go function would return an error.
 */
export function func(params: readonly GoType[], call: Call, result: GoType = ANY): GoFunc {
  return new GoFunc(funcOf(params, result), call);
}

/**
 * Declares a function whose last parameter repeats, like Go's `func(sep string, items ...string)`.
 */
export function variadicFunc(params: readonly GoType[], call: Call, result: GoType = ANY): GoFunc {
  return new GoFunc(funcOf(params, result, true), call);
}

/** Marks a function as expensive per character or item, so that its arguments cost more steps. */
export function slow({ type, call, cost }: GoFunc): GoFunc {
  return new GoFunc(type, call, { ...cost, isSlow: true });
}

/** Declares a function that charges steps as it works, because its cost does not follow from the size of its arguments. */
export function meteredFunc(type: FuncType, meteredCall: (charge: Charge) => Call): GoFunc {
  return new GoFunc(
    type,
    meteredCall(() => undefined),
    { meteredCall },
  );
}
