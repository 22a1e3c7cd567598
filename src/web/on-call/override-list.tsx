import type { ReactElement } from 'react';
import type { OverrideView, SchedulesResponse, ScheduleView } from '../../contract/schedules.ts';
import { visibleText } from '../base/safe-link.ts';
import { type TextKey, useT } from '../i18n/i18n.tsx';
import { useSchedules } from '../queries/schedules.ts';
import { EditQuestion, useEdit } from '../ui/form/use-edit.tsx';
import { StableList } from '../ui/list/stable-list.tsx';
import { ChangeDialog } from './change-dialog.tsx';
import { findOverride } from './find-override.ts';
import { OverrideButton } from './override-button.tsx';
import { OverrideDialog } from './override-dialog.tsx';
import { OverrideSummary } from './override-summary.tsx';

const COVER_PROBLEMS: Readonly<Partial<Record<string, TextKey>>> = {
  memberLeft: 'onCall.problem.coverLeft',
  memberLeaving: 'onCall.problem.coverLeaving',
  shiftMoved: 'onCall.problem.coverMoved',
};

export function OverrideList({ schedule }: { readonly schedule: ScheduleView }): ReactElement {
  const t = useT();
  return (
    <>
      <h3>{t('onCall.overrides')}</h3>
      <OverrideRows schedule={schedule} of={schedule.overrides} />
    </>
  );
}

/** The overrides of schedules that were renamed or removed. */
export function OrphanedOverrides({ of }: { readonly of: readonly OverrideView[] }): ReactElement {
  const t = useT();
  return (
    <section className="card schedule" aria-label={t('onCall.orphans')}>
      <div className="schedule-head">
        <h2>
          {t('onCall.orphans')} <small className="soft">{t('onCall.orphansText')}</small>
        </h2>
      </div>
      <OverrideRows of={of} />
    </section>
  );
}

interface RowProps {
  /** Undefined if the schedule no longer exists. */
  readonly schedule?: ScheduleView | undefined;
  readonly of: OverrideView;
}

function OverrideRows({
  schedule,
  of,
}: Omit<RowProps, 'of'> & { readonly of: readonly OverrideView[] }): ReactElement {
  return (
    <StableList
      className="schedule-rows schedule-overrides"
      rows={of}
      keyOf={(each) => `${each.id}/${each.schedule}`}
    >
      {(override) => <OverrideRow schedule={schedule} of={override} />}
    </StableList>
  );
}

function OverrideRow({ schedule, of }: RowProps): ReactElement {
  const t = useT();
  const { createdBy, comment, problem, schedule: name, member, replaces = '' } = of;
  const isCover = replaces !== '' && (of.swap === undefined || problem !== 'shiftMoved');
  const key =
    problem && ((isCover && COVER_PROBLEMS[problem]) || (`onCall.problem.${problem}` as const));
  const author = createdBy && t('onCall.author', { name: createdBy });
  const note = [comment, author].filter((text) => text !== '').join(' · ');
  return (
    <>
      <div>
        <OverrideSummary of={of} />
        {key && <div className="bad">{visibleText(t(key, { name, member, replaces }))}</div>}
        {note !== '' && <div className="soft">{visibleText(note)}</div>}
      </div>
      <div className="actions">
        {schedule && !of.absence && (
          <OverrideButton
            schedule={schedule}
            dialog={<OverrideDialog schedule={schedule} override={of} />}
          >
            {t('onCall.edit')}
          </OverrideButton>
        )}
        <OverrideButton schedule={schedule} dialog={<CancelDialog schedule={schedule} of={of} />}>
          {t(`onCall.cancel.${typeOf({ schedule, of })}`)}
        </OverrideButton>
      </div>
    </>
  );
}

function typeOf({ schedule, of }: RowProps): 'override' | 'absence' | 'swap' {
  if (of.swap !== undefined) return 'swap';
  return of.absence && schedule ? 'absence' : 'override';
}

/** Deletes the override together with the rest of its swap or absence. */
function CancelDialog({ schedule, of }: RowProps): ReactElement {
  const t = useT();
  const type = typeOf({ schedule, of });
  const opened = { ...of, hasEnded: false };
  const select = (data: SchedulesResponse): typeof opened => ({
    ...(findOverride(data, of) ?? of),
    hasEnded: false,
  });
  const dependsOn = ['member', 'replaces', 'startsAt', 'endsAt'] as const;
  const editor = useEdit({ opened, source: { query: useSchedules(), select }, dependsOn });
  const change = { kind: 'cancellation', schedule: of.schedule, id: of.swap ?? of.id } as const;
  return (
    <ChangeDialog
      title={t(`onCall.cancelTitle.${type}`)}
      submitLabel={t(`onCall.cancel.${type}`)}
      done={t('named', {
        text: t(`onCall.canceled.${type}`),
        name: visibleText(`${of.member} (${of.schedule})`),
      })}
      change={change}
      save={(submit) => editor.save(() => submit(change))}
    >
      <EditQuestion of={editor} />
      <p className="dialog-text">
        <OverrideSummary of={editor.current} />
      </p>
    </ChangeDialog>
  );
}
