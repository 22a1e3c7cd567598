/** `https://user:password@host` becomes `https://user:xxxxx@host`, as Go redacts a URL. */
export function redactPasswords(text: string): string {
  return text.includes('://') ? text.replace(/(:\/\/[^\s/?#:@]*):[^\s/?#]*@/g, '$1:xxxxx@') : text;
}
