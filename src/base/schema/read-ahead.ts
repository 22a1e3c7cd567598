import type { Steps } from '../time-slices.ts';
import { isTreeMap } from './scalar.ts';
import { fromNode, type ParseResult, readTree, type Schema, unwrap } from './schema.ts';
import { withType } from './value-type.ts';

/** Parses the maps of a long list one at a time, so that the parse of the whole file does not block the event loop. */
export class ReadAhead<T> {
  /** Takes the result of `read` for a node, or else parses it. */
  readonly schema: Schema<T>;
  readonly #item: Schema<T>;
  readonly #results = new Map<unknown, ParseResult<T>>();

  constructor(item: Schema<T>) {
    this.#item = item;
    const parser = fromNode((node, report) => {
      const result = this.#results.get(node) ?? readTree(item, node);
      // Each use of an aliased node gets its own value.
      this.#results.delete(node);
      return unwrap(result, report);
    });
    this.schema = withType(() => item, parser);
  }

  /** Ignores anything but a list, which the parse of the whole file reports. */
  *read(nodes: unknown): Steps<void> {
    for (const node of Array.isArray(nodes) ? (nodes as unknown[]) : []) {
      if (isTreeMap(node)) this.#results.set(node, readTree(this.#item, node));
      yield;
    }
  }
}
