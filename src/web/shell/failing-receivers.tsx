import type { ReactElement } from 'react';
import type { IntegrationHealthView } from '../../contract/receivers.ts';
import { integrationName } from '../../contract/recipient-names.ts';
import { alertsOfReceiverHref } from '../alerts/alerts-url.ts';
import { useNow } from '../base/now.ts';
import { visibleText } from '../base/safe-link.ts';
import { formatDuration } from '../base/time.ts';
import { type Translate, useLanguage, useT } from '../i18n/i18n.tsx';
import { useReceiversHealth } from '../queries/server.ts';
import { failureReason } from '../ui/failure-reason.ts';
import { TimeNote } from '../ui/time-note.tsx';
import { Banner } from './banner.tsx';

/** Banner for failing integrations: details of the worst one, and a count of the others. */
export function FailingReceivers(): ReactElement | null {
  const t = useT();
  const health = useReceiversHealth();
  const failing = (health.data?.integrations ?? [])
    .filter(({ failingSince }) => failingSince !== undefined)
    .sort((a, b) => b.undeliveredCritical - a.undeliveredCritical || b.undelivered - a.undelivered);
  const [worst, ...others] = failing;
  if (worst === undefined) return null;
  return (
    <Banner>
      <Failing of={worst} /> <a href={alertsOfReceiverHref(worst.receiver)}>{t('health.show')}</a>
      {others.length > 0 && (
        <>
          {' · '}
          <a href="#/status">{t('health.more', { n: others.length })}</a>
        </>
      )}
      <span className="banner-reason">
        <FailingReason of={worst} />
      </span>
      {worst.testSucceededAt && <Recovery of={worst} />}
    </Banner>
  );
}

export function Recovery({ of }: { readonly of: IntegrationHealthView }): ReactElement {
  return (
    <>
      <TimeNote text="status.testSucceeded" at={of.testSucceededAt} className="block" />
      <TimeNote text="status.nextRetry" at={of.nextRetryAt} className="block" />
    </>
  );
}

/** How long an integration has been failing, and its undelivered alerts. */
export function Failing({ of }: { readonly of: IntegrationHealthView }): ReactElement {
  const t = useT();
  const language = useLanguage();
  const nowMs = useNow();
  const { receiver, integration, index, failingSince = '' } = of;
  const name =
    of.person !== undefined
      ? `${receiver}: ${integrationName(of)}`
      : `${receiver} (${integration}${index === 0 ? '' : `[${index}]`})`;
  const time = formatDuration(Math.max(0, nowMs - Date.parse(failingSince)), language);
  return (
    <>
      <strong>{t('health.failing', { name: visibleText(name), time })}</strong>
      {of.undelivered > 0 && ` · ${undeliveredText(of, t)}`}
    </>
  );
}

export function undeliveredText(
  { undelivered: n, undeliveredCritical: critical }: IntegrationHealthView,
  t: Translate,
): string {
  if (critical === n) return t('health.critical', { n });
  return t(critical === 0 ? 'health.undelivered' : 'health.someCritical', { n, critical });
}

/** The last error or, if notifications only wait, what they wait for. */
export function FailingReason({
  of: { lastError, pausedUntil },
}: {
  readonly of: IntegrationHealthView;
}): ReactElement {
  const t = useT();
  if (lastError !== undefined) return <>{visibleText(failureReason(lastError))}</>;
  return <>{t(pausedUntil === undefined ? 'health.noResponse' : 'health.paused')}</>;
}
