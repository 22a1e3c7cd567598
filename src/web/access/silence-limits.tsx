import type { ReactElement } from 'react';
import { formatDuration, HOUR_MS } from '../base/time.ts';
import { useLanguage, useT } from '../i18n/i18n.tsx';
import { useMe } from '../queries/server.ts';
import { WarningBox } from '../ui/warning-box.tsx';
import { usePermissions } from './use-permissions.ts';

/** The usual ways to require a non-empty comment: `\S`, `.+`, `.*\S.*` and similar. */
const ANY_COMMENT = /^(\.\*)?(\\S|\.)\+?(\.\*)?$/;

const PRESETS_MS = [0.5, 1, 2, 4, 8, 24, 72, 168].map((hours) => hours * HOUR_MS);

/** Omits the durations that the silence rules reject. */
export function useSilencePresets(): readonly number[] {
  const { maxDurationMs = Infinity } = useMe().data?.rules ?? {};
  return PRESETS_MS.filter((ms) => ms <= maxDurationMs);
}

/** The user's scope and the silence rules, above the silence form. The props come from the server's preview. */
export function SilenceLimits({
  isForbidden = false,
  owner,
}: {
  readonly owner?: string | undefined;
  readonly isForbidden?: boolean | undefined;
}): ReactElement | null {
  const t = useT();
  const language = useLanguage();
  const { maxDurationMs, commentPattern, requireOneOf = [] } = useMe().data?.rules ?? {};
  const { scopeText } = usePermissions();
  const limits = [
    scopeText &&
      (owner === undefined || !isForbidden
        ? t('access.form.scope', { scope: scopeText })
        : t('access.form.owner', { owner })),
    maxDurationMs && t('access.form.duration', { time: formatDuration(maxDurationMs, language) }),
    requireOneOf.length > 0 &&
      t('access.form.labels', { labels: requireOneOf.join(t('access.or')) }),
    commentPattern &&
      t(ANY_COMMENT.test(commentPattern) ? 'access.form.anyComment' : 'access.form.comment', {
        pattern: commentPattern,
      }),
  ].filter((limit) => typeof limit === 'string');
  if (!isForbidden && limits.length === 0) return null;
  return (
    <>
      {isForbidden && <WarningBox>{t('access.form.forbidden')}</WarningBox>}
      <ul className="silence-limits soft">
        {limits.map((limit) => (
          <li key={limit}>{limit}</li>
        ))}
      </ul>
    </>
  );
}
