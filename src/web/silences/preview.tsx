import type { UseQueryResult } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import type { PreviewResponse } from '../../contract/silences.ts';
import { AlertBrief } from '../alerts/brief.tsx';
import type { Matcher } from '../base/matchers.ts';
import { severityOf } from '../../contract/severity.ts';
import { useT } from '../i18n/i18n.tsx';
import { WarningBox } from '../ui/warning-box.tsx';
import { Loading, QueryError } from '../ui/states.tsx';

/** The alerts that the matchers currently match. */
export function Preview({
  preview,
  matchers,
  isOld = false,
}: {
  readonly preview: UseQueryResult<PreviewResponse>;
  readonly matchers: readonly Matcher[];
  /** Whether the matchers have changed since the preview was fetched. */
  readonly isOld?: boolean;
}): ReactElement {
  const t = useT();
  if (matchers.length === 0) return <p className="soft preview-none">{t('preview.noMatchers')}</p>;
  if (preview.error !== null) return <QueryError error={preview.error} />;
  const { data } = preview;
  if (data === undefined) return <Loading />;
  const { unseen = 0, machine } = data;
  return (
    <div className={isOld || preview.isPlaceholderData ? 'preview preview-old' : 'preview'}>
      <p aria-live="polite">
        <strong>{t('preview.hits', { n: data.alerts, of: data.of })}</strong>
      </p>
      {unseen > 0 && <WarningBox>{t('preview.unseen', { n: unseen })}</WarningBox>}
      <Alerts page={data.page} total={data.alerts} unseen={unseen} />
      {machine !== undefined && machine.uncovered > 0 && (
        <section className="preview-uncovered">
          <WarningBox>
            {t('machine.uncovered', { n: machine.uncovered, name: machine.name })}
          </WarningBox>
          <Alerts page={machine.page} total={machine.uncovered} unseen={0} />
        </section>
      )}
    </div>
  );
}

function Alerts({
  page,
  total,
  unseen,
}: Pick<PreviewResponse, 'page'> & Readonly<Record<'total' | 'unseen', number>>): ReactElement {
  const t = useT();
  return (
    <>
      <ul className="preview-list">
        {page.map((alert, index) => (
          <li key={alert.fingerprint} className={`alert alert-${severityOf(alert.labels)}`}>
            <AlertBrief
              alert={alert}
              list={page}
              note={index < unseen ? t('preview.notListed') : undefined}
            />
          </li>
        ))}
      </ul>
      {total > page.length && (
        <p className="soft">{t('preview.more', { n: total - page.length })}</p>
      )}
    </>
  );
}
