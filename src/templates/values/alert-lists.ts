import { named, sliceOf } from '../../go/text-template/types.ts';
import type { Method, SliceType, StructType } from '../../go/text-template/types.ts';
import { GoSlice, GoStruct, PartialSlice, type Value } from '../../go/text-template/values.ts';

type Items = readonly Value[];

/** The type `template.Alerts` and its values. Tocsin adds the method `Changed`. */
export class AlertLists {
  readonly type: SliceType;
  /** Selects the changed alerts of a list. It runs only if a template calls `Changed`. */
  readonly #changed = new WeakMap<GoSlice, () => Items>();

  constructor(alert: StructType) {
    const plain = sliceOf(alert);
    this.type = named('template.Alerts', plain, (type) => ({
      Firing: withStatus(plain, 'firing'),
      Resolved: withStatus(plain, 'resolved'),
      Changed: { params: [], result: type, call: (self: Value) => this.#changedOf(self) },
    }));
  }

  /** Creates a list. If `changed` returns nothing, `Changed` is the list itself. With `whole`, `len` counts that list. */
  of(items: Items | undefined, changed: () => Items, whole?: GoSlice): GoSlice {
    const list = whole ? new PartialSlice(whole, items ?? []) : new GoSlice(this.type, items);
    this.#changed.set(list, changed);
    return list;
  }

  /** A copy of `list` in which each alert is mapped, also in `Changed`. */
  map(list: Value, mapAlert: (alert: Value) => Value): GoSlice {
    return this.of(
      alertsOf(list).map(mapAlert),
      () => this.#changedItemsOf(list).map(mapAlert),
      list instanceof PartialSlice ? list.whole : undefined,
    );
  }

  #changedOf(list: Value): Value {
    const items = this.#changedItemsOf(list);
    if (items.length === 0) return list;
    return list instanceof PartialSlice
      ? new PartialSlice(new GoSlice(this.type, this.#changedItemsOf(list.whole)), items)
      : new GoSlice(this.type, items);
  }

  #changedItemsOf(list: Value): Items {
    return (list instanceof GoSlice ? this.#changed.get(list)?.() : undefined) ?? [];
  }
}

export function alertsOf(value: Value): Items {
  return value instanceof GoSlice ? value.items : [];
}

function withStatus(result: SliceType, status: string): Method {
  const select = (alerts: Value): Items =>
    alertsOf(alerts).filter((each) => each instanceof GoStruct && each.fields['Status'] === status);
  return {
    params: [],
    result,
    call: (self: Value) =>
      self instanceof PartialSlice
        ? new PartialSlice(new GoSlice(result, select(self.whole)), select(self))
        : new GoSlice(result, select(self)),
  };
}
