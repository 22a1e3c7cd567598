import { useState } from 'react';
import type { ReactElement } from 'react';
import type {
  OverrideRequest,
  OverrideView,
  ScheduleView,
  ShiftView,
} from '../../contract/schedules.ts';
import { usePreferences } from '../base/preferences.ts';
import { visibleText } from '../base/safe-link.ts';
import { parseDateTime, partsOf, zoneName } from '../base/zoned.ts';
import { useT } from '../i18n/i18n.tsx';
import { useChangeOverride } from '../queries/schedules.ts';
import { showToast } from '../shell/toasts.tsx';
import {
  ChangeForm,
  Field,
  nameOption,
  randomId,
  SelectField,
  type SubmitHandler,
} from './change-form.tsx';
import { ChangePreview } from './change-preview.tsx';

const DEFAULT_DURATION_MS = 8 * 3_600_000;

interface FormProps {
  readonly schedule: ScheduleView;
  /** The shift to cover. */
  readonly shift?: ShiftView;
  /** The override to edit. */
  readonly override?: OverrideView;
  readonly onClose: () => void;
}

interface Draft {
  readonly member: string;
  /** Empty for anyone on call. */
  readonly replaces: string;
  /** NaN while the field is invalid. */
  readonly startsAtMs: number;
  readonly endsAtMs: number;
}

export function OverrideForm(props: FormProps): ReactElement {
  const { schedule, override, onClose } = props;
  const t = useT();
  const [openedAtMs] = useState(Date.now);
  const [id] = useState(() => override?.id ?? randomId());
  const [draft, setDraft] = useState(() => initialDraft(props, openedAtMs));
  const { mutate, isPending, error } = useChangeOverride(schedule.name, id);
  const request = requestOf(draft, openedAtMs);
  const onSubmit: SubmitHandler = (author) => {
    const onSuccess = (): void => {
      showToast('good', t('onCall.saved'));
      onClose();
    };
    if (request !== undefined) mutate({ ...request, ...author }, { onSuccess });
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
      {request && <ChangePreview schedule={schedule.name} id={id} requests={[request]} />}
    </ChangeForm>
  );
}

/** A new override puts the backup on call: for the selected shift, or else from now until the next handover at the latest. */
function initialDraft({ schedule, shift, override }: FormProps, nowMs: number): Draft {
  const replaces = override?.replaces ?? shift?.member ?? shift?.unreachable ?? '';
  const { members, next, until } = schedule;
  const member =
    [override?.member, shift?.backups?.[0]?.member, next, ...members].find(
      (name) => name !== undefined && name !== replaces && members.includes(name),
    ) ?? replaces;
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

function requestOf(
  { member, replaces, startsAtMs, endsAtMs }: Draft,
  nowMs: number,
): OverrideRequest | undefined {
  const isValid = endsAtMs > Math.max(startsAtMs, nowMs);
  if (!isValid) return undefined;
  return {
    member,
    ...(replaces !== '' && { replaces }),
    // Without a start, the server's clock decides what "now" is.
    ...(startsAtMs > nowMs && { startsAt: new Date(startsAtMs).toISOString() }),
    endsAt: new Date(endsAtMs).toISOString(),
  };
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
      <TimeField
        label={t('when.starts')}
        initialMs={draft.startsAtMs}
        onChange={(startsAtMs) => onChange({ startsAtMs })}
      />
      <TimeField
        label={t('when.ends')}
        initialMs={draft.endsAtMs}
        onChange={(endsAtMs) => onChange({ endsAtMs })}
      />
    </div>
  );
}

interface TimeProps {
  readonly label: string;
  readonly initialMs: number;
  readonly onChange: (atMs: number) => void;
}

function TimeField({ label, initialMs, onChange }: TimeProps): ReactElement {
  const { zone } = usePreferences();
  const [{ day, time }] = useState(() => partsOf(initialMs, zone));
  return (
    <Field
      label={`${label} (${zoneName(zone)})`}
      type="datetime-local"
      defaultValue={`${day}T${time}`}
      onChange={(event) => onChange(parseDateTime(event.currentTarget.value, zone) ?? NaN)}
      required
    />
  );
}
