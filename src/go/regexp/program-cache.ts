/**
 * Compiled regular expressions, limited by their total size. A program lives no longer than its owner. When the cache is
 * full, it drops all programs, and those still in use are compiled again.
 */
export class ProgramCache<Program> {
  readonly #capacity: number;
  #programs = new WeakMap<object, Program>();
  /** Includes programs whose owners were garbage collected. */
  #size = 0;

  constructor(capacity: number) {
    this.#capacity = capacity;
  }

  get(owner: { readonly size: number; compile(): Program }): Program {
    const cached = this.#programs.get(owner);
    if (cached !== undefined) return cached;
    if (this.#size + owner.size > this.#capacity) {
      this.#programs = new WeakMap();
      this.#size = 0;
    }
    const program = owner.compile();
    this.#programs.set(owner, program);
    this.#size += owner.size;
    return program;
  }

  delete(owner: { readonly size: number }): void {
    if (this.#programs.delete(owner)) this.#size -= owner.size;
  }
}
