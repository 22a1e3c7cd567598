import { eventually } from '../../support/eventually.ts';
import { getJson } from '../../support/http.ts';

interface Group {
  readonly id: string;
  readonly labels: Readonly<Record<string, string>>;
}

export async function groupsOf(url: string): Promise<readonly Group[]> {
  return ((await getJson(`${url}/api/ext/v1/alerts`)) as { readonly page: readonly Group[] }).page;
}

export async function fingerprintsOf(url: string, alertname: string): Promise<string[]> {
  const alerts = await getJson(`${url}/api/v2/alerts?filter=alertname%3D${alertname}`);
  return (alerts as readonly { readonly fingerprint: string }[]).map((each) => each.fingerprint);
}

/** Resolves when the next flush of every group, which consults the notification log, has been followed by another. */
export async function untilFlushedTwice(url: string): Promise<void> {
  const nextFlushMs = async ({ id }: Group): Promise<number> => {
    const group = await getJson(`${url}/api/ext/v1/groups/${id}`);
    return Date.parse((group as { readonly nextFlushAt: string }).nextFlushAt);
  };
  const firstFlushes = new Map<Group, number>();
  for (const group of await groupsOf(url)) firstFlushes.set(group, await nextFlushMs(group));
  for (const [group, firstMs] of firstFlushes) {
    // The scenarios' group_interval is 2 s.
    const isDone = async (): Promise<boolean> => (await nextFlushMs(group)) >= firstMs + 3000;
    await eventually(isDone, `two flushes of group ${group.id}`, 60_000);
  }
}
