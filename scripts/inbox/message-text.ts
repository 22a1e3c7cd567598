import type { MessageSummary } from './message.ts';

/** Aligns the second line with the text after the time. */
const INDENT = ' '.repeat('00:00:00  '.length);

/** Formats a message in one or two lines. Replaces control characters, which a terminal would interpret. */
export function messageText({ kind, to, sender, title, detail }: MessageSummary): string {
  const from = sender === undefined ? '' : ` from ${sender}`;
  return [`${kind} to ${to}${from}: ${title}`, detail]
    .filter((line) => line !== '')
    .map((line) => line.replaceAll(/\p{Cc}+/gu, ' '))
    .join(`\n${INDENT}`);
}

export function printMessage(message: MessageSummary): void {
  console.log(`${formatTime(message.receivedAtMs)}  ${messageText(message)}`);
}

/** The local time, as HH:MM:SS. */
export function formatTime(atMs: number): string {
  return new Date(atMs).toLocaleTimeString('en-GB');
}
