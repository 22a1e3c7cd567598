import type { AlertView } from '../../contract/alert-view.ts';
import type {
  AlertGroup,
  AlertsResponse,
  GroupAlertsResponse,
  ListSection,
} from '../../contract/alerts.ts';
import { ALERTS_PER_PAGE, GROUPS_PER_PAGE, type GroupPage } from '../queries/alerts.ts';

/** A row of the list. `key` is stable across refreshes; `last` adds a gap below. */
export type Item = { readonly key: string; readonly last: boolean } & (
  | { readonly kind: 'section'; readonly section: ListSection }
  | { readonly kind: 'group'; readonly group: AlertGroup; readonly isOpen: boolean }
  /** The header of an expanded group: bulk actions and column names. */
  | {
      readonly kind: 'columns';
      readonly group: AlertGroup;
      readonly firstPage: readonly AlertView[];
    }
  | {
      readonly kind: 'alert';
      readonly group: AlertGroup;
      readonly alert: AlertView;
      /** The first page of the group's alerts; empty until it has loaded. */
      readonly firstPage: readonly AlertView[];
      readonly page: GroupPage;
      readonly endsGroup: boolean;
    }
  /** Placeholder for an alert or group that has not been fetched. */
  | { readonly kind: 'pending alert'; readonly page: GroupPage }
  | { readonly kind: 'pending group'; readonly page: number }
);

/** Row actions. The functions keep their identity across renders. */
export interface ItemActions {
  /** Expands or collapses a row. */
  readonly toggle: (key: string) => void;
  readonly filter: (name: string, value: string) => void;
}

export interface ListContents {
  readonly totalGroups: number;
  readonly sections: readonly ListSection[];
  readonly pageOf: (page: number) => AlertsResponse | undefined;
  readonly groupPageOf: (page: GroupPage) => GroupAlertsResponse | undefined;
  /** Keys of the expanded groups and alerts. */
  readonly opened: ReadonlySet<string>;
}

/** Flattens the list into rows, including placeholders. */
export function listItems(contents: ListContents): Item[] {
  const items: Item[] = [];
  // Pages are fetched at different times, so a group can briefly appear on two of them.
  const seen = new Set<string>();
  const starts = startsOf(contents.sections);
  for (let index = 0; index < contents.totalGroups; index++) {
    const section = starts.get(index);
    if (section !== undefined) {
      const key = `section ${section.severity ?? ''} ${String(section.isNew)}`;
      items.push({ kind: 'section', key, section, last: false });
    }
    const last = index === contents.totalGroups - 1 || starts.has(index + 1);
    const page = Math.floor(index / GROUPS_PER_PAGE);
    const response = contents.pageOf(page);
    if (response === undefined) {
      items.push({ kind: 'pending group', key: `pending ${index}`, page, last });
      continue;
    }
    const group = response.page[index % GROUPS_PER_PAGE];
    if (group === undefined || seen.has(group.id)) continue;
    seen.add(group.id);
    addGroup(items, group, contents, last);
  }
  return items;
}

function startsOf(sections: readonly ListSection[]): ReadonlyMap<number, ListSection> {
  const starts = new Map<number, ListSection>();
  let at = 0;
  for (const section of sections) {
    starts.set(at, section);
    at += section.groups;
  }
  return starts;
}

function addGroup(items: Item[], group: AlertGroup, contents: ListContents, last: boolean): void {
  const { id, counts } = group;
  const isOpen = contents.opened.has(id);
  // A single alert is shown as a panel under its group row, not as a table.
  const isTable = isOpen && counts.total > 1;
  items.push({ kind: 'group', key: id, group, isOpen, last: last && !isTable });
  if (!isTable) return;
  const firstPage = contents.groupPageOf({ id, page: 0 })?.page ?? [];
  items.push({ kind: 'columns', key: `${id} columns`, group, firstPage, last: false });
  for (let index = 0; index < counts.total; index++) {
    const page = { id, page: Math.floor(index / ALERTS_PER_PAGE) };
    const alert = contents.groupPageOf(page)?.page[index % ALERTS_PER_PAGE] ?? group.alerts[index];
    const endsGroup = index === counts.total - 1;
    const row = { page, last: last && endsGroup };
    items.push(
      alert === undefined
        ? { kind: 'pending alert', key: `${id} pending ${index}`, ...row }
        : {
            kind: 'alert',
            key: `${id} ${alert.fingerprint}`,
            group,
            alert,
            firstPage,
            endsGroup,
            ...row,
          },
    );
  }
}
