import { messageOf } from '../../../base/errors.ts';
import { call } from '../builtins/collections.ts';
import { TemplateError } from '../errors.ts';
import { nodeText } from '../nodes.ts';
import type { Node, Operand } from '../nodes.ts';
import { asDeclaredType, isTrue } from '../reflect.ts';
import { REFLECT_VALUE } from '../types.ts';
import type { GoType } from '../types.ts';
import { typeOf, unboxed } from '../values.ts';
import type { GoFunc, Value } from '../values.ts';
import { checkType } from './check-type.ts';
import type { Frame } from './frame.ts';
import type { Meter } from './meter.ts';
import { MISSING } from './missing.ts';
import type { Final } from './missing.ts';

export interface Callee {
  readonly fun: GoFunc;
  readonly name: string;
  /** The node at which errors are reported. */
  readonly node: Node;
  readonly isBuiltin: boolean;
}

/** Evaluates operands as arguments in the current frame. */
export interface ArgumentSource {
  readonly frame: Frame;
  argument(dot: Value, type: GoType | undefined, node: Operand): Value;
}

/** Calls functions and methods: evaluates and checks arguments, and reports errors as Go does. */
export class Caller {
  readonly #evaluator: ArgumentSource;
  readonly #meter: Meter;

  constructor(evaluator: ArgumentSource, meter: Meter) {
    this.#evaluator = evaluator;
    this.#meter = meter;
  }

  get #frame(): Frame {
    return this.#evaluator.frame;
  }

  call(callee: Callee, dot: Value, args: readonly Operand[], final: Final): Value {
    const { fun, name, isBuiltin } = callee;
    this.#checkCount(fun, name, args.length, final);
    if (isBuiltin && (name === 'and' || name === 'or')) return this.#andOr(name, dot, args, final);
    const values: Value[] = [];
    for (const arg of args)
      values.push(this.#evaluator.argument(dot, paramOf(fun, values.length), arg));
    if (final !== MISSING) values.push(checkType(this.#frame, final, paramOf(fun, args.length)));
    for (let i = 0; i < values.length; i++) values[i] = this.#pass(fun, paramOf(fun, i), values[i]);
    let result: Value;
    try {
      result =
        isBuiltin && name === 'call'
          ? call(calleeName(args, final), values[0], values.slice(1))
          : this.#invoke(fun, values);
    } catch (error) {
      throw this.#errorOf(callee, error);
    }
    this.#meter.chargeResult(this.#frame, unboxed(result));
    return result;
  }

  /** Charges for an argument, and returns it as the function receives it. */
  #pass(fun: GoFunc, param: GoType, value: Value): Value {
    this.#meter.chargeArgument(this.#frame, value, fun.cost.isSlow === true);
    if (param.kind !== 'interface' || typeof value !== 'object') return value;
    const concrete = unboxed(value);
    // A function that turns `any` into a string, such as `print` or `toJson`, formats the whole argument.
    if (fun.type.result.kind === 'string') this.#meter.chargeExpansion(this.#frame, concrete);
    return concrete;
  }

  #invoke(fun: GoFunc, values: readonly Value[]): Value {
    if (fun.call === undefined) throw new Error('reflect.Value.Call: call of nil function');
    const run = fun.cost.meteredCall?.(this.#meter.charge) ?? fun.call;
    const result = run(...values) as Value;
    return fun.type.result.text === 'reflect.Value'
      ? result
      : asDeclaredType(fun.type.result, result);
  }

  #errorOf({ name, node }: Callee, error: unknown): Error {
    this.#frame.node = node;
    if (error instanceof TemplateError && error.code === 'template.limit')
      return this.#frame.limitError(messageOf(error), error);
    if (error instanceof RangeError) return error;
    return this.#frame.error(`error calling ${name}: ${messageOf(error)}`, error);
  }

  #checkCount(fun: GoFunc, name: string, count: number, final: Final): void {
    const { params, variadic } = fun.type;
    const given = final === MISSING ? count : count + 1;
    if (variadic) {
      const fixed = params.length - 1;
      if (given < fixed)
        throw this.#frame.error(
          `wrong number of args for ${name}: want at least ${fixed} got ${count}`,
        );
    } else if (given !== params.length)
      throw this.#frame.error(
        `wrong number of args for ${name}: want ${params.length} got ${given}`,
      );
  }

  /** Short-circuits, as in Go. */
  #andOr(name: 'and' | 'or', dot: Value, args: readonly Operand[], final: Final): Value {
    let value: Value;
    for (const arg of args) {
      value = this.#evaluator.argument(dot, REFLECT_VALUE, arg);
      if (isTrue(value) === (name === 'or')) return value;
    }
    return final === MISSING ? value : final;
  }
}

function calleeName(args: readonly Operand[], final: Final): string {
  if (args[0] !== undefined) return nodeText(args[0]);
  if (final === MISSING || final === undefined) return '<invalid Value>';
  return typeof final === 'string' ? final : `<${typeOf(final).text} Value>`;
}

/** The last parameter of a variadic function gives the type of all remaining arguments. */
function paramOf(fun: GoFunc, index: number): GoType {
  const { params } = fun.type;
  return params[Math.min(index, params.length - 1)] as GoType;
}
