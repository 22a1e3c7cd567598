// Reports of missed alerts are Tocsin's own, so they must cost neither a page's time nor a mail server's patience.
import { EMAIL_INTEGRATION, isEmail, reportsMissed } from '../configuration.ts';
import type { ReceiverRequest } from '../observations.ts';
import { SLACK_MS } from './contract.ts';
import { describeDelivery, type Evidence, firstAlertOf } from './evidence.ts';
import type { Finding } from './finding.ts';

/** From `delivery.md`: after a rejection of its content, a message is sent again with only its essential content. */
const SUBMISSIONS_PER_ATTEMPT = 2;

export function checkMail({ plan, deliveries, rejections }: Evidence): Finding[] {
  if (!isEmail(plan, EMAIL_INTEGRATION) || !reportsMissed(plan, EMAIL_INTEGRATION)) return [];
  const emails = [...deliveries, ...rejections]
    .filter(({ integration }) => integration === EMAIL_INTEGRATION)
    .sort((a, b) => a.number - b.number);
  return [...Map.groupBy(emails, ({ replica }) => replica).values()].flatMap((own) => [
    ...pagesBehindReports(own),
    ...retriedRejections(own),
  ]);
}

function isReport({ firing }: ReceiverRequest): boolean {
  return firing.length === 0;
}

/** No report gets a connection for which a page has waited for longer than the contract allows. */
function pagesBehindReports(emails: readonly ReceiverRequest[]): Finding[] {
  return emails.flatMap((page, i): Finding[] => {
    const { atMs, beganMs = atMs, queuedMs = beganMs } = page;
    // The pool repeats an email on another connection, and that does not wait.
    const isRepeated = (each: ReceiverRequest): boolean =>
      each.queuedMs === queuedMs && each.groupKey === page.groupKey;
    if (isReport(page) || beganMs - queuedMs <= SLACK_MS) return [];
    const earlier = emails.slice(0, i);
    const report = earlier.findLast(isReport);
    if ((report?.beganMs ?? 0) <= queuedMs + SLACK_MS || earlier.some(isRepeated)) return [];
    const message = `${describeDelivery(page)} waited ${Math.round(beganMs - queuedMs)} ms, behind #${report?.number}`;
    return [{ kind: 'page behind reports', atMs, id: firstAlertOf(page), message }];
  });
}

/** Alertmanager retries a permanent rejection only while an alert fires. */
function retriedRejections(emails: readonly ReceiverRequest[]): Finding[] {
  return [...Map.groupBy(emails, ({ groupKey }) => groupKey).values()].flatMap((own): Finding[] => {
    const isRetried = (each: ReceiverRequest, i: number): boolean =>
      i >= SUBMISSIONS_PER_ATTEMPT &&
      isReport(each) &&
      own
        .slice(i - SUBMISSIONS_PER_ATTEMPT, i)
        .every(
          (earlier) =>
            earlier.errorStatus === 400 &&
            isReport(earlier) &&
            String(earlier.resolved) === String(each.resolved),
        );
    const retry = own.find(isRetried);
    if (retry === undefined) return [];
    const message = `${describeDelivery(retry)} repeats a report that was rejected permanently`;
    return [{ kind: 'retried rejection', atMs: retry.atMs, id: firstAlertOf(retry), message }];
  });
}
