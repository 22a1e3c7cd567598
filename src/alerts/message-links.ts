import { commonPairs } from '../labels/common-pairs.ts';
import { formatMatcher } from '../labels/matchers/matcher.ts';
import type { Pairs } from '../labels/pairs.ts';

const RUNBOOK_ANNOTATIONS = ['runbook_url', 'runbook', 'playbook_url', 'playbook'];
/** In characters. Below the limit for the URL of an ntfy button. */
const MAX_FILTER_LINK_LENGTH = 900;

/** The HTTP URL in an alert's runbook annotation. */
export function runbookLink(annotations: Pairs): string | undefined {
  for (const name of RUNBOOK_ANNOTATIONS) {
    // Trailing punctuation belongs to the surrounding sentence.
    const [found = ''] = /https?:\/\/\S*[^\s.,;]/i.exec(annotations.get(name)) ?? [];
    const url = URL.parse(found);
    if (url !== null) return url.href;
  }
  return undefined;
}

/**
 * Links to the web UI's silence form with every label that the `firing` alerts share; empty if they share none.
 * `fingerprint` is that of the first alert, and `externalUrl` has no trailing slash.
 *
 * The preferred link lists the labels, so it works even after the server has forgotten the alert. The short one refers
 * to the first alert and names the labels to omit. Truncation cannot widen either: a filter needs its closing brace, and
 * the fingerprint comes last.
 */
export function silenceLinks(
  externalUrl: string,
  firing: readonly Pairs[],
  fingerprint: string,
): readonly string[] {
  const shared = commonPairs(firing);
  const matchers = [...shared.entries()]
    .filter(([, value]) => value !== '')
    .map(([name, value]) => formatMatcher({ name, operator: '=', value }));
  if (matchers.length === 0) return [];
  const linkWith = (params: readonly string[]): string =>
    `${externalUrl}/#/silences/new?${[...params, 'scope=group', `alert=${fingerprint}`].join('&')}`;
  const differing = firing[0]?.names.filter((name) => !shared.has(name)) ?? [];
  const short = linkWith(differing.map((name) => param('omit', name)));
  const full = linkWith([param('filter', `{${matchers.join(',')}}`)]);
  return full.length <= MAX_FILTER_LINK_LENGTH ? [full, short] : [short];
}

function param(name: string, value: string): string {
  return `${name}=${encodeURIComponent(value.toWellFormed())}`;
}
