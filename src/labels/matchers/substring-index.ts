/** A node of a radix tree. Its key is the concatenation of the edges from the root. */
interface Node<T> {
  edge: string;
  /** By the first code unit of their edge. */
  children: Map<number, Node<T>> | undefined;
  values: T[];
}

/** Finds the keys that occur in a text, at a cost that does not depend on the number of keys. */
export class SubstringIndex<T> {
  readonly #root: Node<T> = { edge: '', children: undefined, values: [] };

  /** `key` must not be empty. */
  add(key: string, value: T): void {
    let node = this.#root;
    for (let at = 0; at < key.length; at += node.edge.length) node = descend(node, key.slice(at));
    node.values.push(value);
  }

  /** Visits the values of the keys that `text` contains, each value once. */
  forEachIn(text: string, visit: (value: T) => void): void {
    if (this.#root.children === undefined) return;
    const found = new Set<Node<T>>();
    for (let start = 0; start < text.length; start++) {
      let at = start;
      let node = this.#root.children.get(text.charCodeAt(at));
      while (node !== undefined && text.startsWith(node.edge, at)) {
        if (node.values.length > 0) found.add(node);
        at += node.edge.length;
        node = node.children?.get(text.charCodeAt(at));
      }
    }
    if (found.size > 0) new Set([...found].flatMap(({ values }) => values)).forEach(visit);
  }
}

/** Returns the child whose edge is a prefix of `rest`, after adding or splitting one if necessary. */
function descend<T>(parent: Node<T>, rest: string): Node<T> {
  parent.children ??= new Map();
  const child = parent.children.get(rest.charCodeAt(0)) ?? {
    edge: rest,
    children: undefined,
    values: [],
  };
  parent.children.set(rest.charCodeAt(0), child);
  let shared = 0;
  while (shared < child.edge.length && child.edge[shared] === rest[shared]) shared++;
  if (shared < child.edge.length) {
    const tail = { ...child, edge: child.edge.slice(shared) };
    child.edge = child.edge.slice(0, shared);
    child.children = new Map([[tail.edge.charCodeAt(0), tail]]);
    child.values = [];
  }
  return child;
}
