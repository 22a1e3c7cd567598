import { isUtf8 } from 'node:buffer';

/** The text of a request header. Node.js decodes headers as Latin-1, but most clients and proxies send UTF-8. */
export function headerText(value: string | readonly string[] = ''): string {
  const bytes = Buffer.from(String(value), 'latin1');
  return isUtf8(bytes) ? bytes.toString() : String(value);
}
