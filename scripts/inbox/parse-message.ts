import { simpleParser } from 'mailparser';
import { z } from 'zod';
import type { ReceivedMail } from '../../src/receivers/testing/smtp-server.ts';
import type { Message } from './message.ts';

const MAX_DETAIL_LENGTH = 300;
/** The "View alerts" link of the default email, which starts with the sender's external URL. */
const ALERTS_LINK = /href="([^"#]+)\/#\/alerts\?receiver=/;

const labelsSchema = z.record(z.string(), z.string());
const payloadSchema = z.object({
  externalURL: z.string(),
  groupLabels: labelsSchema,
  alerts: z.array(
    z.object({ status: z.string(), labels: labelsSchema, annotations: labelsSchema }),
  ),
});
type Payload = z.infer<typeof payloadSchema>;

export interface ParsedMessage extends Omit<Message, 'id' | 'receivedAtMs' | 'sender'> {
  readonly externalUrl?: string | undefined;
}

export async function parseEmail({ to, data }: ReceivedMail): Promise<ParsedMessage> {
  const { subject = '(no subject)', html, text = '' } = await simpleParser(data);
  const common = { kind: 'email', to: to.join(', '), title: subject, detail: '' } as const;
  return typeof html === 'string'
    ? { ...common, format: 'html', body: html, externalUrl: ALERTS_LINK.exec(html)?.[1] }
    : { ...common, format: 'text', body: text };
}

/** Accepts any body, because a webhook's `payload` can replace the standard format. */
export function parseWebhook(path: string, text: string): ParsedMessage {
  const json = parseJson(text);
  const body = json === undefined ? text : JSON.stringify(json, null, 2);
  const common = { kind: 'webhook', to: path, format: 'text', body } as const;
  const { data: payload } = payloadSchema.safeParse(json);
  if (payload === undefined)
    return { ...common, title: 'custom payload', detail: truncate(text.trim()) };
  return {
    ...common,
    title: titleOf(payload),
    detail: truncate(describeAlerts(payload)),
    externalUrl: payload.externalURL,
  };
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

function titleOf({ alerts, groupLabels }: Payload): string {
  const counts = ['firing', 'resolved'].flatMap((status) => {
    const { length } = alerts.filter((alert) => alert.status === status);
    return length === 0 ? [] : [`${status.toUpperCase()}:${length}`];
  });
  return `[${counts.join(', ')}] ${formatLabels(Object.entries(groupLabels))}`.trim();
}

/** Lists each alert by its summary, or else by the labels that the title lacks. */
function describeAlerts({ alerts, groupLabels }: Payload): string {
  return alerts
    .flatMap(({ status, labels, annotations }) => {
      const others = Object.entries(labels).filter(([name]) => !Object.hasOwn(groupLabels, name));
      const text = annotations['summary'] ?? formatLabels(others);
      if (text === '') return [];
      return status === 'resolved' ? `${text} (resolved)` : text;
    })
    .join('; ');
}

function formatLabels(labels: readonly (readonly [string, string])[]): string {
  return labels.map(([name, value]) => `${name}=${value}`).join(' ');
}

function truncate(text: string): string {
  const characters = Array.from(text);
  if (characters.length <= MAX_DETAIL_LENGTH) return text;
  return `${characters.slice(0, MAX_DETAIL_LENGTH).join('')}…`;
}
