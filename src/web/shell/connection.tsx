import { useQueryClient } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import { useNow } from '../base/now.ts';
import { formatDuration } from '../base/time.ts';
import { useConnection } from '../queries/live.tsx';
import { useLanguage, useT } from '../i18n/i18n.tsx';
import { Banner } from './banner.tsx';

/** Connection indicator. Clicking it refetches everything. */
export function ConnectionDot(): ReactElement {
  const t = useT();
  const language = useLanguage();
  const client = useQueryClient();
  const { kind, lastResponseAtMs } = useConnection();
  const nowMs = useNow();
  const ago = formatDuration(Math.max(0, nowMs - lastResponseAtMs), language);
  const isConnected = kind === 'live' || kind === 'late';
  const state = isConnected ? t('connection.updated', { ago }) : t(`connection.${kind}`);
  return (
    <button
      type="button"
      className={`dot-button dot-${kind}`}
      title={t('connection.refresh')}
      onClick={() => void client.invalidateQueries()}
    >
      <span className="dot" />
      <span>{state}</span>
      <span className="sr-only"> {t('connection.refresh')}</span>
    </button>
  );
}

/** Warns that the displayed data may be stale. */
export function ConnectionBanner(): ReactElement | null {
  const t = useT();
  const language = useLanguage();
  const { kind, lastResponseAtMs, problem } = useConnection();
  const nowMs = useNow();
  if (kind !== 'lost') return null;
  const ago = formatDuration(Math.max(0, nowMs - lastResponseAtMs), language);
  return (
    <Banner>
      {lastResponseAtMs === 0 ? t('connection.never') : t('connection.old', { ago })}
      {problem !== undefined && <span className="soft"> {problem}</span>}
    </Banner>
  );
}
