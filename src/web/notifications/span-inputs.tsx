import type { ReactElement } from 'react';
import { usePreferences } from '../base/preferences.ts';
import { isComplete, parseParts } from '../base/zoned.ts';
import { useT } from '../i18n/i18n.tsx';
import { DateTimeInputs, useTypedParts } from '../ui/form/date-time.tsx';
import type { Span } from './notifications-url.ts';

interface SpanProps {
  readonly span: Span;
  readonly onChange: (changes: Partial<Span>) => void;
}

/** The inputs of a time range, in the display time zone. */
export function SpanInputs(props: SpanProps): ReactElement {
  return (
    <>
      <BoundInputs {...props} bound="fromMs" />
      <BoundInputs {...props} bound="toMs" />
    </>
  );
}

/** A date without a time includes the whole day. */
const DEFAULT_TIMES = { fromMs: '00:00', toMs: '23:59' };

function BoundInputs({
  span,
  bound,
  onChange,
}: SpanProps & { readonly bound: keyof Span }): ReactElement {
  const t = useT();
  const { zone } = usePreferences();
  const atMs = span[bound];
  const [parts, setTyped] = useTypedParts(atMs);
  const label = t(bound === 'fromMs' ? 'when.from' : 'when.to');
  return (
    <span className="span-bound">
      <span className="soft" aria-hidden="true">
        {label}
      </span>
      <DateTimeInputs
        label={label}
        parts={parts}
        onChange={(part, value) => {
          const typed = { ...parts, [part]: value };
          const ms = parseParts({ ...typed, time: typed.time || DEFAULT_TIMES[bound] }, zone);
          setTyped(typed, ms ?? atMs);
          if (ms !== undefined) onChange({ [bound]: ms });
        }}
        // A date is also incomplete between keystrokes, so the bound is removed only on blur.
        onBlur={() => {
          if (atMs !== undefined && !isComplete('day', parts.day)) onChange({ [bound]: undefined });
        }}
      />
    </span>
  );
}
