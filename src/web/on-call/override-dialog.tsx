import { useState } from 'react';
import type { ReactElement } from 'react';
import type {
  OverrideView,
  ScheduleConflict,
  SchedulesResponse,
  ScheduleView,
  ShiftView,
} from '../../contract/schedules.ts';
import { serverNow } from '../base/now.ts';
import { randomId } from '../base/random-id.ts';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import { type ScheduleChange, useSchedules } from '../queries/schedules.ts';
import type { Editable } from '../ui/form/edit.ts';
import { SelectField } from '../ui/form/fields.tsx';
import { EditQuestion, useEdit } from '../ui/form/use-edit.tsx';
import { ChangeDialog, nameOption } from './change-dialog.tsx';
import { findOverride } from './find-override.ts';
import { OverrideSummary } from './override-summary.tsx';
import { type DraftPeriod, PeriodFields, periodRequest } from './period-fields.tsx';
import { useOwnName } from './use-own-name.ts';

const DEFAULT_DURATION_MS = 8 * 3_600_000;

interface DialogProps {
  readonly schedule: ScheduleView;
  /** The shift to cover. */
  readonly shift?: ShiftView;
  /** The conflict to resolve with its suggested cover. */
  readonly conflict?: ScheduleConflict;
  /** The override to edit. */
  readonly override?: OverrideView;
}

interface Draft extends DraftPeriod, Editable {
  readonly member: string;
  /** Empty for anyone on call. */
  readonly replaces: string;
  readonly comment: string;
}

export function OverrideDialog(props: DialogProps): ReactElement {
  const { schedule, shift, override } = props;
  const t = useT();
  const [openedAtMs] = useState(serverNow);
  const [newId] = useState(randomId);
  const ownName = useOwnName(schedule.members);
  const [opened] = useState(() =>
    override ? draftOf(override) : newDraft(props, ownName, openedAtMs),
  );
  const query = useSchedules();
  const find = (data: SchedulesResponse | undefined): OverrideView | undefined =>
    data && override && findOverride(data, override);
  const select = (data: SchedulesResponse): Draft => {
    const found = find(data);
    return found ? draftOf(found) : { ...opened, hasEnded: true };
  };
  const editor = useEdit({ opened, source: override && { query, select } });
  const { values: draft, change } = editor;
  const changeOf = ({
    member,
    replaces,
    hasEnded,
    ...times
  }: Draft): ScheduleChange | undefined => {
    const period = periodRequest(times, openedAtMs);
    const id = override === undefined || hasEnded ? newId : override.id;
    const body = period && { member, ...(replaces !== '' && { replaces }), ...period };
    return body && { kind: 'override', schedule: schedule.name, id, body };
  };
  const stored = find(query.data);
  const name = visibleText(schedule.name);
  return (
    <ChangeDialog
      title={t(
        override ? 'onCall.editTitle' : shift ? 'onCall.coverTitle' : 'onCall.overrideTitle',
        { name },
      )}
      submitLabel={t('onCall.save')}
      done={t('named', { text: t('onCall.saved'), name: `${visibleText(draft.member)} (${name})` })}
      change={changeOf(draft)}
      comment={[draft.comment, (comment) => change({ comment })]}
      save={(submit) => editor.save((fresh) => submit(changeOf(fresh), fresh.comment))}
    >
      <EditQuestion of={editor} ended={t('rejected.ended')} recreate={t('onCall.asNew')}>
        {stored && <OverrideSummary of={stored} />}
        <div>{visibleText(editor.current.comment)}</div>
      </EditQuestion>
      <p className="dialog-text soft">
        {draft.replaces === ''
          ? t('onCall.overrideText')
          : t('onCall.replaceText', { name: visibleText(draft.replaces) })}
      </p>
      <div className="override-fields">
        <SelectField
          label={t('onCall.member')}
          value={draft.member}
          onChange={(event) => change({ member: event.currentTarget.value })}
          data-autofocus
        >
          {[...new Set([...schedule.members, draft.member])].map(nameOption)}
        </SelectField>
        <SelectField
          label={t('onCall.replaces')}
          value={draft.replaces}
          onChange={(event) => change({ replaces: event.currentTarget.value })}
        >
          <option value="">{t('onCall.anyone')}</option>
          {schedule.members.concat(schedule.namedPeople ?? []).map(nameOption)}
        </SelectField>
        <PeriodFields period={draft} onChange={change} />
      </div>
    </ChangeDialog>
  );
}

function draftOf({
  member,
  replaces = '',
  startsAt,
  endsAt,
  comment,
}: Pick<OverrideView, 'member' | 'replaces' | 'startsAt' | 'endsAt' | 'comment'>): Draft {
  const period = { startsAtMs: Date.parse(startsAt), endsAtMs: Date.parse(endsAt) };
  return { hasEnded: false, member, replaces, comment, ...period };
}

/** A new override puts the user on call, or else the backup: for the selected shift, or else from now until the next handover at the latest. */
function newDraft(
  { schedule, shift, conflict }: DialogProps,
  ownName: string | undefined,
  nowMs: number,
): Draft {
  if (conflict?.cover !== undefined) {
    const { cover, startsAt, endsAt } = conflict;
    const member = cover.members.find((name) => name === ownName) ?? cover.members[0] ?? '';
    return draftOf({ member, startsAt, endsAt, comment: '' });
  }
  const replaces = shift?.member ?? shift?.unreachable ?? '';
  const { members, next, until } = schedule;
  const displaced = shift ? replaces : schedule.member;
  const member =
    [ownName, shift?.backups?.[0]?.member, next, ...members].find(
      (name) => name !== undefined && name !== displaced && members.includes(name),
    ) ??
    displaced ??
    '';
  const startsAtMs = shift ? Date.parse(shift.startsAt) : nowMs;
  const defaultEndMs = startsAtMs + DEFAULT_DURATION_MS;
  const handoverMs = until === undefined ? Infinity : Date.parse(until);
  const shiftEndMs = shift && (shift.continues ? defaultEndMs : Date.parse(shift.endsAt));
  const endsAtMs = shiftEndMs ?? Math.min(defaultEndMs, handoverMs);
  return { hasEnded: false, member, replaces, comment: '', startsAtMs, endsAtMs };
}
