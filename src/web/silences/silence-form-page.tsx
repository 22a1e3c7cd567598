import { useState } from 'react';
import type { ReactElement } from 'react';
import type { SilenceView } from '../../contract/silences.ts';
import { usePermissions } from '../access/use-permissions.ts';
import { useWithinScope } from '../access/within-scope.ts';
import type { HashRoute } from '../base/hash-route.ts';
import { usePreferences } from '../base/preferences.ts';
import { useAlert } from '../queries/alerts.ts';
import { useMe } from '../queries/server.ts';
import { usePlannedSilences, useSilence } from '../queries/silences.ts';
import { useT } from '../i18n/i18n.tsx';
import { Empty, Failure, Loading } from '../ui/states.tsx';
import { type Draft, draftFromLink, draftFromSilence } from './draft.ts';
import { SilenceForm } from './silence-form.tsx';
import './silences.css';

/** Creates, edits or recreates a silence. */
export function SilenceFormPage({ route }: { readonly route: HashRoute }): ReactElement {
  const t = useT();
  const me = useMe();
  const { denial } = usePermissions();
  const { creator } = usePreferences();
  // Incremented by "Start over" to remount the form.
  const [attempt, setAttempt] = useState(0);
  const id = route.segments[1] === 'new' ? '' : (route.segments[1] ?? '');
  const silence = useSilence(id);
  const planned = usePlannedSilences('tocsin/planned' in (silence.data?.annotations ?? {}));
  const fingerprint = route.params.get('alert') ?? '';
  const alert = useAlert(fingerprint, true);
  const origin = fingerprint === '' ? undefined : (alert.data ?? undefined);
  const labels = origin?.labels;
  const createdBy = me.data?.user ?? creator;
  const linked = draftFromLink(route.params, createdBy, labels);
  const [matchers] = useWithinScope([linked.matchers], labels);
  const isWaiting = (id !== '' && silence.isPending) || (fingerprint !== '' && alert.isPending);
  if (me.isPending || planned.isLoading || isWaiting || matchers === undefined) return <Loading />;
  if (silence.error !== null && silence.data === undefined)
    return <Failure error={silence.error} onRetry={() => void silence.refetch()} />;
  if (id !== '' && !silence.data) return <Empty icon="search" title={t('silence.unknown')} />;
  if (alert.error !== null && labels === undefined && !route.params.has('filter'))
    return <Failure error={alert.error} onRetry={() => void alert.refetch()} />;
  if (alert.data === null && !route.params.has('filter'))
    return <Empty icon="search" title={t('panel.unknown')} />;
  const reason = denial();
  if (reason !== undefined) return <Empty icon="shield" title={reason} />;
  const formId = `${route.segments.join('/')}?${route.params.toString()}`;
  const occurrence = planned.data?.planned.flatMap(({ next }) => next).find((one) => one.id === id);
  const draftOf = (found: SilenceView): Draft => draftFromSilence(found, createdBy, occurrence);
  const start = id !== '' && silence.data ? draftOf(silence.data) : { ...linked, matchers };
  const isScoped = id === '' && route.params.get('scope') === 'group';
  // A default comment would defeat a rule that asks users for their own.
  const hasDefaultComment =
    isScoped && start.comment === '' && me.data?.rules?.commentPattern === undefined;
  return (
    <SilenceForm
      key={`${formId} ${attempt}`}
      formId={formId}
      start={hasDefaultComment ? { ...start, comment: t('scope.reason') } : start}
      silence={id === '' ? undefined : silence}
      draftOf={draftOf}
      hasScopes={isScoped}
      alert={origin}
      from={route.params.get('from') ?? undefined}
      onRestart={() => setAttempt(attempt + 1)}
    />
  );
}
