// Decides which violations fail a run.
import { readFileSync, writeFileSync } from 'node:fs';
import type { Finding, FindingKind } from '../oracle/finding.ts';

/** The kinds of violation by story plan. A plan that is not listed has none. */
export class KnownFailures {
  readonly #file: string | URL;
  readonly #kinds: Map<string, readonly FindingKind[]>;

  constructor(file: string | URL = new URL('known-failures.json', import.meta.url)) {
    const saved = JSON.parse(readFileSync(file, 'utf8')) as Record<string, FindingKind[]>;
    this.#file = file;
    this.#kinds = new Map(Object.entries(saved));
  }

  get names(): string[] {
    return [...this.#kinds.keys()];
  }

  /** Returns why a run fails, or undefined. Any difference from the list does, so that a fixed plan cannot fail again unnoticed. */
  check(name: string, violations: readonly Finding[]): string | undefined {
    const expected = printKinds(this.#kinds.get(name) ?? []);
    const actual = printKinds(kindsOf(violations));
    return actual === expected ? undefined : `expected ${expected}, got ${actual}`;
  }

  /** Replaces the plan's entry, and saves the file. */
  update(name: string, violations: readonly Finding[]): void {
    if (violations.length === 0) this.#kinds.delete(name);
    else this.#kinds.set(name, kindsOf(violations));
    const sorted = this.names.sort().map((each) => [each, this.#kinds.get(each)] as const);
    writeFileSync(this.#file, `${JSON.stringify(Object.fromEntries(sorted), null, 2)}\n`);
  }
}

export function isLostPage({ kind, status }: Finding): boolean {
  return (
    kind === 'lost step' || kind === 'swallowed page' || (kind === 'lost' && status !== 'resolved')
  );
}

function kindsOf(violations: readonly Finding[]): FindingKind[] {
  return [...new Set(violations.map(({ kind }) => kind))].sort();
}

function printKinds(kinds: readonly FindingKind[]): string {
  return kinds.length === 0 ? 'no violation' : kinds.join(' and ');
}
