import type { Pairs } from '../../labels/pairs.ts';

/** Values by route and group labels. */
export class GroupIndex<T> {
  /** One map per route index, keyed by serialized group labels. Grows when a route is derived later. */
  readonly #byRoute: Map<string, T>[];
  #size = 0;

  constructor(routes: number) {
    this.#byRoute = Array.from({ length: routes }, () => new Map<string, T>());
  }

  get size(): number {
    return this.#size;
  }

  get(route: number, labels: Pairs): T | undefined {
    return this.#of(route).get(labels.toText());
  }

  set(route: number, labels: Pairs, value: T): void {
    const values = this.#of(route);
    this.#size -= values.size;
    values.set(labels.toText(), value);
    this.#size += values.size;
  }

  /** Removes the entry, unless another value has replaced it. */
  delete(route: number, labels: Pairs, value: T): void {
    const values = this.#of(route);
    const key = labels.toText();
    if (values.get(key) === value && values.delete(key)) this.#size--;
  }

  /**
   * Moves a route's values from another index and returns them. `route` must have no values yet.
   */
  take(route: number, other: GroupIndex<T>, otherRoute: number): readonly T[] {
    const taken = other.#of(otherRoute);
    this.#of(route);
    this.#byRoute[route] = taken;
    this.#size += taken.size;
    other.#byRoute[otherRoute] = new Map();
    other.#size -= taken.size;
    return [...taken.values()];
  }

  *values(): IterableIterator<T> {
    for (const values of this.#byRoute) if (values.size > 0) yield* values.values();
  }

  #of(route: number): Map<string, T> {
    while (this.#byRoute.length <= route) this.#byRoute.push(new Map());
    const values = this.#byRoute[route];
    if (values === undefined) throw new RangeError(`no route ${route}`);
    return values;
  }
}
