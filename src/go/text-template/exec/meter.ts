import { TemplateError } from '../errors.ts';
import type { Charge, Limits } from '../limits.ts';
import { GoSlice } from '../values.ts';
import type { Value } from '../values.ts';
import type { Frame } from './frame.ts';

function itemsIn(value: Value): number {
  return value instanceof GoSlice ? value.items.length : 0;
}

const NO_PARTS: readonly Value[] = [];

function partsOf(value: Value): readonly Value[] {
  if (typeof value !== 'object') return NO_PARTS;
  switch (value.tag) {
    case 'slice':
    case 'array':
      return value.items;
    case 'map':
      return [...(value.entries ?? [])].flat();
    case 'struct':
      return value.type.fields.map(({ name }) => value.fields[name]);
    case 'pointer':
      return [value.target];
    case 'boxed':
    case 'scalar':
      return [value.value];
    case 'complex':
    case 'func':
    case 'sequence':
      return NO_PARTS;
  }
}

/** Enforces the step, depth and size limits of an execution. */
export class Meter {
  readonly limits: Limits;
  #steps = 0;
  #depth = 0;

  constructor(limits: Limits) {
    this.limits = limits;
  }

  step(frame: Frame, count = 1): void {
    if (!this.#add(count)) throw frame.limitError(this.#exceeded);
  }

  /** Like `step`, from inside a function. The caller adds the position to the error. */
  readonly charge: Charge = (count) => {
    if (!this.#add(count)) throw new TemplateError('template.limit', this.#exceeded);
  };

  #add(count: number): boolean {
    this.#steps += count;
    return this.#steps <= this.limits.maxSteps;
  }

  get #exceeded(): string {
    return `exceeded ${this.limits.maxSteps} steps`;
  }

  /**
   * Charges steps for everything inside a value, before it is formatted. Lists can share their items, so a value that
   * was cheap to build can expand exponentially.
   */
  chargeExpansion(frame: Frame, value: Value): void {
    let length = 0;
    const visit = (parent: Value): void => {
      for (const part of partsOf(parent)) {
        const partLength = typeof part === 'string' ? part.length : 0;
        length += partLength;
        this.#checkLength(frame, length);
        this.step(frame, 1 + (partLength >>> 6));
        visit(part);
      }
    };
    visit(value);
  }

  #checkLength(frame: Frame, length: number): void {
    if (length > this.limits.maxOutput)
      throw frame.limitError(`text of more than ${this.limits.maxOutput} characters`);
  }

  /** Charges steps for a long function argument, before the function runs. */
  chargeArgument(frame: Frame, value: Value, isSlow: boolean): void {
    const length = typeof value === 'string' ? value.length : isSlow ? itemsIn(value) : 0;
    if (length >= 256) this.step(frame, length >>> (isSlow ? 2 : 4));
  }

  /** Charges steps for a long function result, and rejects oversized strings. */
  chargeResult(frame: Frame, value: Value): void {
    const isText = typeof value === 'string';
    const length = isText ? value.length : itemsIn(value);
    if (isText) this.#checkLength(frame, length);
    if (length >= 64) this.step(frame, length >>> 6);
  }

  enter(frame: Frame): void {
    if (++this.#depth > this.limits.maxDepth)
      throw frame.limitError(`exceeded maximum template depth (${this.limits.maxDepth})`);
  }

  leave(): void {
    this.#depth--;
  }
}
