import { expect, it } from '@jest/globals';
import { fc } from '../base/testing/properties.ts';
import { LabelInterner } from './interner.ts';
import { LabelSet } from './label-set.ts';

it('returns one object per label set until it is swept, despite hash collisions', async () => {
  const value = fc.constantFrom(...alikeInHash(), 'c', '');
  const record = fc.dictionary(fc.constantFrom('a', 'b'), value);
  await fc.assert(
    fc.property(fc.array(record), fc.func(fc.boolean()), (records, isKept) => {
      const interner = new LabelInterner();
      const sets = new Map<string, LabelSet>();
      const textOf = (set: LabelSet): string => set.toText();
      for (const each of records) {
        const set = interner.intern(each);
        expect(set.toRecord()).toEqual(
          Object.fromEntries(Object.entries(each).filter(([, text]) => text !== '')),
        );
        expect(sets.get(textOf(set)) ?? set).toBe(set);
        sets.set(textOf(set), set);
      }
      expect(interner.size).toBe(sets.size);
      interner.sweep(() => false);
      expect(interner.size).toBe(sets.size);
      interner.sweep((set) => isKept(textOf(set)));
      for (const [text, set] of sets)
        expect(interner.intern(set.toRecord()) === set).toBe(isKept(text));
      expect(interner.size).toBe(sets.size);
    }),
  );
});

/** Two values of the label `a` whose hashes collide. */
function alikeInHash(): readonly [string, string] {
  const met = new Map<number, string>();
  for (let n = 0; ; n++) {
    const text = `value-${n}`;
    const { hash } = LabelSet.of({ a: text });
    const known = met.get(hash);
    if (known !== undefined) return [known, text];
    met.set(hash, text);
  }
}
