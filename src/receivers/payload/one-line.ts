/** For fields in which a service rejects line breaks and control characters. A text without them is unchanged. */
export function oneLine(text: string): string {
  return /\p{Cc}/u.test(text) ? text.replace(/[\s\p{Cc}]+/gu, ' ').trim() : text;
}
