import { printable } from '../text.ts';

/** A route, in a depth-first list of the tree. */
export interface RouteLine {
  /** 0 for the root. */
  readonly depth: number;
  readonly matchers: readonly string[];
  /** Printed after the matchers, such as `receiver: team`. */
  readonly details: readonly string[];
}

/** Draws routes as `amtool config routes` does. */
export function formatRouteTree(title: string, routes: readonly RouteLine[]): string {
  const lines: string[] = [];
  // Backwards, so that it is known for each depth whether a sibling follows.
  const hasSibling: boolean[] = [];
  for (const { depth, matchers, details } of routes.toReversed()) {
    const indent = Array.from({ length: depth }, (_, i) => (hasSibling[i] ? '│   ' : '    '));
    const name = matchers.length === 0 ? 'default-route' : `{${matchers.join(',')}}`;
    const text = printable([name, ...details].join('  '));
    lines.push(`${indent.join('')}${hasSibling[depth] ? '├' : '└'}── ${text}\n`);
    hasSibling.length = depth;
    hasSibling.push(true);
  }
  return `${title}:\n.\n${lines.reverse().join('')}\n`;
}
