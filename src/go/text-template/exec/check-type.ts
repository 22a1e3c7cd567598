import { canBeNil, isAssignableValue } from '../reflect.ts';
import { ANY, isAssignable, STRING } from '../types.ts';
import type { GoType } from '../types.ts';
import { Boxed, GoPointer, typeOf, zeroOf } from '../values.ts';
import type { Value } from '../values.ts';
import type { Frame } from './frame.ts';

/**
 * Checks `value` against a parameter type, unwrapping one pointer or interface if needed. Throws
 * Go's error on a mismatch.
 */
export function checkType(frame: Frame, value: Value, type: GoType | undefined): Value {
  if (type === undefined || type.text === 'reflect.Value') return value;
  // Most arguments, including those of every escaper.
  if (typeof value === 'string' && (type === STRING || type === ANY)) return value;
  if (value === undefined) {
    if (!canBeNil(type)) throw frame.error(`invalid value; expected ${type.text}`);
    return zeroOf(type);
  }
  if (isAssignableValue(value, type)) return value;
  const inside = value instanceof Boxed && value.value !== undefined ? value.value : value;
  if (inside !== value && isAssignableValue(inside, type)) return inside;
  if (inside instanceof GoPointer && isAssignable(inside.type.elem, type)) {
    if (inside.target === undefined)
      throw frame.error(`dereference of nil pointer of type ${type.text}`);
    return inside.target;
  }
  throw frame.error(`wrong type for value; expected ${type.text}; got ${typeOf(inside).text}`);
}
