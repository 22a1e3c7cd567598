import type { AuditDetail } from '../../contract/audit.ts';
import type { Clock } from '../../base/clock.ts';
import type { Logger } from '../../base/logger.ts';
import type { ClusterHistory } from '../../history/cluster/cluster-history.ts';
import { alertTitle } from '../../labels/alert-subject.ts';
import type { Silences } from '../../muting/silences/silences.ts';
import type { FlushMute, FlushView } from '../../contract/history.ts';
import type { ReceiverDelivery } from '../../contract/timeline.ts';
import type { PastAlerts } from './past-alerts.ts';

/** Per response, because each lookup may query the history. */
const MAX_LOOKUPS = 100;

export interface MuterSources {
  readonly silences: Pick<Silences, 'get'>;
  readonly history: Pick<ClusterHistory, 'audit'>;
  readonly past: Pick<PastAlerts, 'last'>;
  readonly clock: Pick<Clock, 'now'>;
  readonly logger: Logger;
}

type Mute = Pick<FlushMute, 'by' | 'ids' | 'names' | 'titles'>;

interface Description {
  readonly name: string;
  /** Only an inhibiting alert has one. */
  readonly title?: string;
}

const UNKNOWN: Description = { name: '' };

/** Adds descriptions of the silences or inhibiting alerts, even if they no longer exist. */
export type MuterNamer = <T extends Mute>(mute: T) => Promise<T>;

/** Use one per response: it caches and limits its lookups. */
export function muterNamer(sources: MuterSources): MuterNamer {
  const names = new Map<string, Promise<Description>>();
  const nameOf = ({ by }: Mute, id: string): Promise<Description> => {
    const known = names.get(id);
    if (known !== undefined) return known;
    const isLookedUp = names.size < MAX_LOOKUPS && (by === 'silence' || by === 'inhibition');
    const found = isLookedUp ? lookUp(by, id, sources) : Promise.resolve(UNKNOWN);
    names.set(id, found);
    return found;
  };
  return async (mute) => {
    const found = await Promise.all(mute.ids.map((id) => nameOf(mute, id)));
    if (found.every(({ name }) => name === '')) return mute;
    return {
      ...mute,
      names: found.map(({ name }) => name),
      ...(mute.by === 'inhibition' && { titles: found.map(({ title = '' }) => title) }),
    };
  };
}

export async function withNames<T extends { readonly muted?: Mute | undefined }>(
  each: T,
  named: MuterNamer,
): Promise<T> {
  return each.muted === undefined ? each : { ...each, muted: await named(each.muted) };
}

export async function deliveryWithNames(
  delivery: ReceiverDelivery,
  named: MuterNamer,
): Promise<ReceiverDelivery> {
  const people = delivery.people?.map((each) => withNames(each, named));
  return {
    ...(await withNames(delivery, named)),
    ...(people && { people: await Promise.all(people) }),
  };
}

export async function withMuterNames(
  flushes: readonly FlushView[],
  sources: MuterSources,
): Promise<readonly FlushView[]> {
  const named = muterNamer(sources);
  return Promise.all(
    flushes.map(async (flush) => ({
      ...flush,
      muted: await Promise.all(flush.muted.map(named)),
    })),
  );
}

/** Returns an empty name if the ID is unknown. */
async function lookUp(
  by: 'silence' | 'inhibition',
  id: string,
  { silences, history, past, clock, logger }: MuterSources,
): Promise<Description> {
  try {
    if (by === 'inhibition') {
      const labels = (await past.last(id))?.labels;
      return labels ? { name: labelsText(labels.toRecord()), title: alertTitle(labels) } : UNKNOWN;
    }
    const record = silences.get(id, clock.now())?.record;
    if (record !== undefined) return { name: silenceText(record) };
    const anyTime = { fromMs: -Infinity, toMs: Infinity, before: undefined };
    const anyUser = { by: undefined, actions: undefined };
    const { rows } = await history.audit({ ...anyTime, ...anyUser, target: id, limit: 1 });
    const { before, after = before } = JSON.parse(rows[0]?.detail ?? '{}') as AuditDetail;
    return { name: silenceText(after ?? {}) };
  } catch (error) {
    logger.debug('failed to look up silence or inhibiting alert', { id, err: error });
    return UNKNOWN;
  }
}

function silenceText({
  createdBy = '',
  comment = '',
}: {
  readonly createdBy?: string;
  readonly comment?: string;
}): string {
  return [createdBy, comment].filter((text) => text !== '').join(': ');
}

function labelsText({ alertname = '', ...others }: Readonly<Record<string, string>>): string {
  const pairs = Object.entries(others).map(([name, value]) => `${name}=${JSON.stringify(value)}`);
  return pairs.length === 0 ? alertname : `${alertname} {${pairs.join(', ')}}`.trim();
}
