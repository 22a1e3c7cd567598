/** Use one ID per form, so that a retry after a timeout creates no duplicate. `crypto.randomUUID` requires HTTPS. */
export function randomId(): string {
  const bytes = crypto.getRandomValues(new Uint8Array(8));
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');
}
