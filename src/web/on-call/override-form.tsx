import { useState } from 'react';
import type { ReactElement } from 'react';
import type {
  OverrideRequest,
  OverrideView,
  ScheduleView,
  ShiftView,
} from '../../contract/schedules.ts';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import { useScheduleChange } from '../queries/schedules.ts';
import { showToast } from '../shell/toasts.tsx';
import {
  ChangeForm,
  nameOption,
  randomId,
  SelectField,
  type SubmitHandler,
} from './change-form.tsx';
import { ChangePreview } from './change-preview.tsx';
import { type DraftPeriod, PeriodFields, periodRequest } from './period-fields.tsx';
import { useOwnName } from './use-own-name.ts';

const DEFAULT_DURATION_MS = 8 * 3_600_000;

interface FormProps {
  readonly schedule: ScheduleView;
  /** The shift to cover. */
  readonly shift?: ShiftView;
  /** The override to edit. */
  readonly override?: OverrideView;
  readonly onClose: () => void;
}

interface Draft extends DraftPeriod {
  readonly member: string;
  /** Empty for anyone on call. */
  readonly replaces: string;
}

export function OverrideForm(props: FormProps): ReactElement {
  const { schedule, override, onClose } = props;
  const t = useT();
  const [openedAtMs] = useState(Date.now);
  const [id] = useState(() => override?.id ?? randomId());
  const ownName = useOwnName(schedule.members);
  const [draft, setDraft] = useState(() => initialDraft(props, ownName, openedAtMs));
  const { mutate, isPending, error } = useScheduleChange();
  const target = { kind: 'override', schedule: schedule.name, id } as const;
  const request = requestOf(draft, openedAtMs);
  const onSubmit: SubmitHandler = (author) => {
    const onSuccess = (): void => {
      showToast('good', t('onCall.saved'));
      onClose();
    };
    if (request !== undefined)
      mutate({ ...target, body: { ...request, ...author } }, { onSuccess });
  };
  return (
    <ChangeForm
      submitLabel={t('onCall.save')}
      comment={override?.comment}
      isPending={isPending}
      problem={request === undefined ? t('onCall.invalidEnd') : error?.message}
      onSubmit={onSubmit}
      onClose={onClose}
    >
      <p className="dialog-text soft">
        {draft.replaces === ''
          ? t('onCall.overrideText')
          : t('onCall.replaceText', { name: visibleText(draft.replaces) })}
      </p>
      <DraftFields
        schedule={schedule}
        draft={draft}
        onChange={(change) => setDraft({ ...draft, ...change })}
      />
      {request && <ChangePreview of={{ ...target, body: request }} />}
    </ChangeForm>
  );
}

/** A new override puts the user on call, or else the backup: for the selected shift, or else from now until the next handover at the latest. */
function initialDraft(
  { schedule, shift, override }: FormProps,
  ownName: string | undefined,
  nowMs: number,
): Draft {
  const replaces = override?.replaces ?? shift?.member ?? shift?.unreachable ?? '';
  const { members, next, until } = schedule;
  const displaced = (override ?? shift) ? replaces : schedule.member;
  const member =
    [override?.member, ownName, shift?.backups?.[0]?.member, next, ...members].find(
      (name) => name !== undefined && name !== displaced && members.includes(name),
    ) ??
    displaced ??
    '';
  const period = override ?? shift;
  if (period === undefined) {
    const handoverMs = until === undefined ? Infinity : Date.parse(until);
    return {
      member,
      replaces,
      startsAtMs: nowMs,
      endsAtMs: Math.min(nowMs + DEFAULT_DURATION_MS, handoverMs),
    };
  }
  const startsAtMs = Date.parse(period.startsAt);
  const endsAtMs = shift?.continues ? startsAtMs + DEFAULT_DURATION_MS : Date.parse(period.endsAt);
  return { member, replaces, startsAtMs, endsAtMs };
}

function requestOf(draft: Draft, nowMs: number): OverrideRequest | undefined {
  const { member, replaces } = draft;
  const period = periodRequest(draft, nowMs);
  return period && { member, ...(replaces !== '' && { replaces }), ...period };
}

interface FieldsProps {
  readonly schedule: ScheduleView;
  readonly draft: Draft;
  readonly onChange: (change: Partial<Draft>) => void;
}

function DraftFields({ schedule, draft, onChange }: FieldsProps): ReactElement {
  const t = useT();
  return (
    <div className="override-fields">
      <SelectField
        label={t('onCall.member')}
        value={draft.member}
        onChange={(event) => onChange({ member: event.currentTarget.value })}
        data-autofocus
      >
        {schedule.members.map(nameOption)}
      </SelectField>
      <SelectField
        label={t('onCall.replaces')}
        value={draft.replaces}
        onChange={(event) => onChange({ replaces: event.currentTarget.value })}
      >
        <option value="">{t('onCall.anyone')}</option>
        {schedule.members.concat(schedule.namedPeople ?? []).map(nameOption)}
      </SelectField>
      <PeriodFields initial={draft} onChange={onChange} />
    </div>
  );
}
