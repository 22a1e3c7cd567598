import { RELATED_ANNOTATION } from '../../contract/related-silences.ts';
import { MAX_RELATED_SILENCES } from '../../contract/silences.ts';
import { nsToMs, type SilenceRecord } from '../../state/records/records.ts';

/** The other silences that change together with one. The one that the user wrote comes first. */
export type RelatedOf = (record: SilenceRecord) => readonly SilenceRecord[];

/** Reads `records` at most once, when it is first asked about a silence that may have related ones. */
export function relatedIn(records: Iterable<SilenceRecord>): RelatedOf {
  let groups: Map<string, SilenceRecord[]> | undefined;
  return (record) => {
    if (!isAnnotated(record)) return [];
    groups ??= Map.groupBy(Iterator.from(records).filter(isAnnotated), keyOf);
    return (groups.get(keyOf(record)) ?? [])
      .slice(0, MAX_RELATED_SILENCES + 1)
      .filter(({ id }) => id !== record.id)
      .sort((a, b) => Number(isPrimary(b)) - Number(isPrimary(a)));
  };
}

/** Whether the others were derived from this silence. */
export function isPrimary({ id, annotations }: SilenceRecord): boolean {
  return annotations[RELATED_ANNOTATION] === id;
}

function isAnnotated({ annotations }: SilenceRecord): boolean {
  return RELATED_ANNOTATION in annotations;
}

/**
 * Related silences are always written together, so they have one version. A silence that API v2 or an Alertmanager changes
 * keeps its annotation, even with the matchers of another machine, but its new version separates it from the others.
 */
function keyOf({ annotations, updatedAtNs, endsAtNs }: SilenceRecord): string {
  return `${nsToMs(updatedAtNs)} ${nsToMs(endsAtNs)} ${annotations[RELATED_ANNOTATION]}`;
}
