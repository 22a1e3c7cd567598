import { useState } from 'react';
import type { ReactElement } from 'react';
import { useSilencePresets } from '../access/silence-limits.tsx';
import { useNow } from '../base/now.ts';
import { usePreferences } from '../base/preferences.ts';
import { formatDuration, formatTimestamp, MINUTE_MS, parseDuration } from '../base/time.ts';
import { useLanguage, useT } from '../i18n/i18n.tsx';
import { Durations } from '../ui/form/fields.tsx';
import { Icon } from '../ui/icons.tsx';
import { extensionMsOf, isDurationInvalid, timesOf, type Draft } from './draft.ts';
import { TimeFields } from './time-fields.tsx';

interface WhenProps {
  readonly draft: Draft;
  readonly problem: string | undefined;
  /** Whether the user has tried to submit. */
  readonly tried: boolean;
  readonly onChange: (changes: Partial<Draft>) => void;
}

/** The duration fields: presets, a custom duration and the start and end. */
export function When({ draft, problem, tried, onChange }: WhenProps): ReactElement {
  const t = useT();
  const [showsTimes, setShowsTimes] = useState(false);
  const [typing, setTyping] = useState(false);
  const isInvalid = isDurationInvalid(draft);
  return (
    <div className="field when">
      <span className="field-label">{t('when.title')}</span>
      <Durations
        chosenMs={isInvalid || draft.endMs !== undefined ? undefined : draft.durationMs}
        presetsMs={useSilencePresets()}
        onChoose={(durationMs) =>
          onChange({ durationMs, durationText: '', endMs: undefined, incompleteEnd: undefined })
        }
      >
        <CustomDuration draft={draft} onChange={onChange} onTyping={setTyping} />
        <button
          type="button"
          className="preset"
          aria-expanded={showsTimes}
          onClick={() => setShowsTimes(!showsTimes)}
        >
          <Icon name="clock" size={14} />
          {t('when.calendar')}
        </button>
      </Durations>
      {!isInvalid && <Summary draft={draft} />}
      {!isInvalid && <LengthChange draft={draft} />}
      {isInvalid && (tried || !typing) && (
        <span className="field-error" role="alert">
          {t('draft.noDuration')}
        </span>
      )}
      {problem !== undefined && (
        <span className="field-error" role="alert" tabIndex={-1} data-blocker>
          {problem}
        </span>
      )}
      {showsTimes && <TimeFields draft={draft} onChange={onChange} />}
    </div>
  );
}

function CustomDuration({
  draft,
  onChange,
  onTyping,
}: Pick<WhenProps, 'draft' | 'onChange'> & {
  readonly onTyping: (typing: boolean) => void;
}): ReactElement {
  const t = useT();
  return (
    <input
      className="input own-duration"
      aria-label={t('when.own')}
      aria-invalid={isDurationInvalid(draft)}
      placeholder={t('when.ownExample')}
      value={draft.durationText}
      onFocus={() => onTyping(true)}
      onBlur={() => onTyping(false)}
      onChange={(event) => {
        const { value } = event.currentTarget;
        const durationMs = parseDuration(value) ?? draft.durationMs;
        onChange({ durationText: value, durationMs, endMs: undefined, incompleteEnd: undefined });
      }}
    />
  );
}

function Summary({ draft }: { readonly draft: Draft }): ReactElement {
  const t = useT();
  const language = useLanguage();
  const { zone } = usePreferences();
  const nowMs = useNow();
  const { startMs, endMs } = timesOf(draft, nowMs);
  const format = (ms: number, z: 'local' | 'utc'): string =>
    formatTimestamp(ms, { language, zone: z, full: true, nowMs });
  const other = zone === 'local' ? 'utc' : 'local';
  const runs = startMs < nowMs;
  const { saved, startMs: wantedMs = startMs } = draft;
  const isReplaced = saved !== undefined && saved.startMs <= nowMs && saved.startMs !== startMs;
  const isIgnored = Math.abs(wantedMs - startMs) >= MINUTE_MS;
  return (
    <p className="when-summary" title={`${format(startMs, other)} – ${format(endMs, other)}`}>
      <span className="soft">{t('when.from')}</span>{' '}
      {startMs === nowMs ? t('when.now') : format(startMs, zone)}{' '}
      <span className="soft">{t('when.to')}</span> <strong>{format(endMs, zone)}</strong>{' '}
      {endMs > startMs && (
        <span className="soft">
          ({formatDuration(endMs - startMs, language)}
          {runs &&
            endMs > nowMs &&
            `, ${t('when.left', { time: formatDuration(endMs - nowMs, language) })}`}
          )
        </span>
      )}
      {(isReplaced || isIgnored) && <> {t(isReplaced ? 'when.replaces' : 'when.pastStart')}</>}
    </p>
  );
}

/** How much longer or shorter an edit makes a saved silence. Renders nothing for an invalid end. */
function LengthChange({ draft }: { readonly draft: Draft }): ReactElement | null {
  const t = useT();
  const language = useLanguage();
  const nowMs = useNow();
  const { startMs, endMs } = timesOf(draft, nowMs);
  const extensionMs = extensionMsOf(draft, nowMs);
  if (extensionMs === 0 || endMs <= Math.max(startMs, nowMs)) return null;
  const change = extensionMs > 0 ? 'longer' : 'shorter';
  return (
    <p className={`when-change when-${change}`}>
      {t(`when.${change}`, { time: formatDuration(extensionMs, language) })}
    </p>
  );
}
