import type { DurationSchema } from '../base/schema/formats.ts';
import { treeOf } from '../base/schema/scalar.ts';
import { type Read, readTree, type Shape } from '../base/schema/schema.ts';
import { valueTypeOf } from '../base/schema/value-type.ts';

type CamelCase<Key> = Key extends `${infer Head}_${infer Tail}`
  ? `${Head}${Capitalize<CamelCase<Tail>>}`
  : Key & string;

/** Lists and maps are never undefined. */
type OrEmpty<T, Set = NonNullable<T>> = [Set] extends [readonly unknown[]]
  ? Set
  : string extends keyof Set
    ? Set
    : T;

/**
 * The keys of a shape as a notifier reads them: in camel case, and durations with the suffix `Ms`. The keys in `Defined` are
 * known to be set.
 */
export type ConfigValues<S extends Shape, Defined = never> = {
  readonly [
    K in keyof S as `${CamelCase<K>}${S[K] extends DurationSchema ? 'Ms' : ''}`
  ]: K extends Defined ? NonNullable<Read<S[K]>> : OrEmpty<Read<S[K]>>;
};

/**
 * Converts settings, keyed as in the YAML file, to `ConfigValues` in the order of `shape`. Other keys are ignored.
 * The properties of `leading` come first, so that the caller can set them without another copy.
 */
export function valuesConverter<S extends Shape>(
  shape: S,
  leading: Readonly<Record<string, unknown>> = {},
): (settings: Readonly<Record<string, unknown>>) => ConfigValues<S> {
  const keys = Object.entries(shape).map(([key, schema]) => ({
    key,
    name:
      key.replaceAll(/_(.)/g, (_, letter: string) => letter.toUpperCase()) +
      ('unit' in schema ? 'Ms' : ''),
    zero: zeroValueOf(schema),
  }));
  const zeros = { ...leading, ...Object.fromEntries(keys.map(({ name, zero }) => [name, zero])) };
  return (settings) => {
    // Copies share one hidden class. Adding the keys one by one would make each object a larger hash table.
    const values = { ...zeros };
    for (const { key, name } of keys) {
      const value = settings[key];
      if (value !== undefined && value !== null) values[name] = value;
    }
    return values as ConfigValues<S>;
  };
}

/** An absent key has the value of an explicit null, such as `''` for `text()` and undefined for `nonEmptyText()`. */
function zeroValueOf(schema: Shape[string]): unknown {
  const { kind } = valueTypeOf(schema);
  if (kind === 'list' || kind === 'map') return Object.freeze(kind === 'list' ? [] : {});
  const result = readTree(schema, treeOf(null));
  return 'value' in result ? result.value : undefined;
}
