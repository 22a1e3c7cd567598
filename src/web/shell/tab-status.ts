import { useEffect } from 'react';
import type { HashRoute } from '../base/hash-route.ts';
import { useNamedTitle } from '../base/page-title.ts';
import { visibleText } from '../base/safe-link.ts';
import { useHeaderCounts } from '../queries/alerts.ts';
import { useConnection } from '../queries/live.tsx';
import { useReceiversHealth, useReloadFailures } from '../queries/server.ts';
import { useT } from '../i18n/i18n.tsx';
import { pageOf } from './pages.tsx';

/**
 * Shows the page name and critical alert count in the tab title, and a count or warning badge on
 * the favicon.
 */
export function useTabStatus(route: HashRoute): void {
  const t = useT();
  const named = useNamedTitle();
  const { critical } = useHeaderCounts();
  const health = useReceiversHealth();
  const { kind } = useConnection();
  const fails = health.data?.integrations.some((one) => one.failingSince !== undefined) === true;
  const hasFailedReload = (useReloadFailures().data?.failures.length ?? 0) > 0;
  const hasProblem = kind === 'lost' || kind === 'late' || fails || hasFailedReload;
  const page = named === undefined ? t(pageOf(route)[0]) : visibleText(named);
  const count = critical === 0 ? '' : `(${critical}) `;
  useEffect(() => {
    document.title = `${count}${page} · Tocsin`;
  }, [count, page]);
  const sign = hasProblem ? '!' : critical > 99 ? '99' : critical === 0 ? '' : String(critical);
  useEffect(() => drawIcon(sign, hasProblem ? '#b45309' : '#cf2a31'), [sign, hasProblem]);
}

const SIZE = 64;

/** Draws the favicon with a badge in its corner. */
function drawIcon(sign: string, colour: string): void {
  const link = document.querySelector<HTMLLinkElement>('link[rel=icon]');
  if (link === null) return;
  link.dataset['usual'] ??= link.href;
  const usual = link.dataset['usual'];
  link.dataset['sign'] = sign;
  if (sign === '') {
    link.href = usual;
    return;
  }
  const image = new Image(SIZE, SIZE);
  image.onload = (): void => {
    const canvas = document.createElement('canvas');
    canvas.width = canvas.height = SIZE;
    const context = canvas.getContext('2d');
    if (context === null || link.dataset['sign'] !== sign) return;
    context.drawImage(image, 0, 0, SIZE, SIZE);
    const width = sign.length > 1 ? 46 : 36;
    context.fillStyle = colour;
    context.beginPath();
    context.roundRect(SIZE - width, SIZE - 38, width, 38, 12);
    context.fill();
    context.fillStyle = '#fff';
    context.font = 'bold 34px sans-serif';
    context.textAlign = 'center';
    context.textBaseline = 'middle';
    context.fillText(sign, SIZE - width / 2, SIZE - 17);
    link.href = canvas.toDataURL();
  };
  image.src = usual;
}
