import type { AlertView } from '../../contract/alert-view.ts';
import { piecesOf, safeLink } from '../base/safe-link.ts';

export interface AlertLink {
  /** Derived from the annotation name (`Runbook`); undefined for the generator URL. */
  readonly name: string | undefined;
  readonly href: string;
}

/** Annotations whose link is extracted even if they contain other text. */
const LINK_ANNOTATIONS = /runbook|playbook|dashboard|grafana/i;

/** The links in an alert's annotations, followed by its generator URL. */
export function linksOf({ annotations, generatorURL }: AlertView): readonly AlertLink[] {
  const links: AlertLink[] = [];
  for (const [name, value] of Object.entries(annotations)) {
    const href = safeLink(value) ?? (LINK_ANNOTATIONS.test(name) ? onlyLinkIn(value) : undefined);
    if (href !== undefined) links.push({ name: nameOf(name), href });
  }
  const query = safeLink(generatorURL);
  return query === undefined ? links : [...links, { name: undefined, href: query }];
}

/** The links that all of the alerts have. */
export function sharedLinksOf([first, ...others]: readonly AlertView[]): readonly AlertLink[] {
  if (first === undefined) return [];
  const lists = others.map(linksOf);
  return linksOf(first).filter((link) => lists.every((links) => hasLink(links, link)));
}

export function hasLink(links: readonly AlertLink[], { name, href }: AlertLink): boolean {
  return links.some((link) => link.name === name && link.href === href);
}

/** Whether an annotation value is only a URL. */
export function isLink(value: string): boolean {
  return safeLink(value) !== undefined && !/\s/.test(value.trim());
}

function onlyLinkIn(text: string): string | undefined {
  const links = piecesOf(text).filter(({ href }) => href !== undefined);
  return links.length === 1 ? links[0]?.href : undefined;
}

/** `runbook_url` becomes `Runbook`. */
function nameOf(annotation: string): string {
  const words = annotation
    .replace(/[_-]*(url|uri|link|href)$/i, '')
    .replaceAll(/[_-]+/g, ' ')
    .trim();
  const title = words === '' ? annotation : words;
  return title.charAt(0).toUpperCase() + title.slice(1);
}
