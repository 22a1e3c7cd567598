import { Fragment } from 'react';
import type { ReactElement, ReactNode } from 'react';
import { visibleText } from '../base/safe-link.ts';
import { useCount, useT } from '../i18n/i18n.tsx';
import { Icon } from '../ui/icons.tsx';
import { nameOfGroup, groupLocation, titleOf } from './location.ts';

/** Where a name such as `KubePodNotReady` or `disk_full` may wrap. */
const WORD_START = /(?<=[a-z\d])(?=[A-Z])|(?<=_)/;

/** The heading of a group row: a toggle button with the name, the alert count and the location. */
export function GroupHead({
  group,
  alerts,
  isOpen,
  common = {},
  qualifier,
  children,
}: {
  readonly group: Parameters<typeof groupLocation>[0];
  readonly alerts: number;
  readonly isOpen: boolean;
  /** Labels shared by the whole list, which are omitted. */
  readonly common?: Parameters<typeof groupLocation>[1];
  /** Distinguishes groups with the same name and location for screen readers. */
  readonly qualifier?: string | undefined;
  readonly children?: ReactNode;
}): ReactElement {
  const t = useT();
  const count = useCount();
  const title = visibleText(titleOf(group)) || t('alerts.noGroupLabels');
  const where = visibleText(groupLocation(group, common));
  return (
    <span className="alert-head">
      <button
        type="button"
        className={alerts > 1 ? 'alert-main has-count' : 'alert-main'}
        data-main
        aria-expanded={isOpen}
        aria-label={visibleText(nameOfGroup(group, common, qualifier)) || title}
      >
        <Icon name={isOpen ? 'down' : 'right'} size={14} />
        <span className="alert-name">
          {title.split(WORD_START).map((word, index) => (
            <Fragment key={index}>
              {index > 0 && <wbr />}
              {word}
            </Fragment>
          ))}
        </span>
      </button>
      {alerts > 1 && (
        <span className="alert-count" title={t('alerts.inGroup', { n: alerts })}>
          <span className="sr-only">{t('alerts.inGroup', { n: alerts })}</span>
          <span aria-hidden="true">{count(alerts)}</span>
        </span>
      )}
      {children}
      <span className="alert-location">{where}</span>
    </span>
  );
}
