import { MAX_NAME_LENGTH, oneLine } from './form.ts';

const COOKIE = 'tocsin_name';
const YEAR_SECONDS = 366 * 24 * 3600;

/** Returns a `Set-Cookie` value. Without `Path`, the cookie applies only to the acknowledgement pages. */
export function nameCookie(name: string): string {
  const value = encodeURIComponent(name.toWellFormed());
  return `${COOKIE}=${value}; Max-Age=${YEAR_SECONDS}; HttpOnly; SameSite=Lax`;
}

/** Returns the name from the cookie, or an empty string. */
export function rememberedName(cookies: string | undefined): string {
  const [, value = ''] = /(?:^|; *)tocsin_name=([^;]*)/.exec(cookies ?? '') ?? [];
  try {
    return oneLine(decodeURIComponent(value)).slice(0, MAX_NAME_LENGTH);
  } catch {
    return '';
  }
}
