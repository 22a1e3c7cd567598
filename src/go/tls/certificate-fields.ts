// Reads the fields of RFC 5280, section 4.1, that `X509Certificate` does not expose.
import type { X509Certificate } from 'node:crypto';

const VERSION_TAG = 0xa0;
const EXTENSIONS_TAG = 0xa3;
const BOOLEAN_TAG = 0x01;

/** The extensions that Go understands: 2.5.29.15, 17, 19, 30 to 33, 36, 37 and 54. */
const KNOWN_EXTENSION = /^551d(?:0f|11|13|1e|1f|20|21|24|25|36)$/;

/** A version 1 certificate has no extensions, so it cannot declare that it is a CA. */
export function isVersion1(certificate: X509Certificate): boolean {
  return fieldsOf(certificate)[0]?.tag !== VERSION_TAG;
}

export function hasUnknownCriticalExtension(certificate: X509Certificate): boolean {
  const [extensions] = childrenOf(fieldsOf(certificate).find(({ tag }) => tag === EXTENSIONS_TAG));
  return childrenOf(extensions).some((extension) => {
    const [id, critical] = childrenOf(extension);
    const isCritical = critical?.tag === BOOLEAN_TAG && critical.content[0] !== 0;
    return isCritical && !KNOWN_EXTENSION.test(id?.content.toString('hex') ?? '');
  });
}

/** A DER element. */
interface Element {
  readonly tag: number;
  readonly content: Buffer;
}

function fieldsOf({ raw }: X509Certificate): Element[] {
  const [certificate] = childrenOf({ content: raw });
  return childrenOf(childrenOf(certificate)[0]);
}

function childrenOf(parent: Pick<Element, 'content'> | undefined): Element[] {
  const children: Element[] = [];
  for (let rest = parent?.content; rest !== undefined && rest.length >= 2;) {
    const first = rest.readUInt8(1);
    // From 0x80, the first byte counts the bytes of the length.
    const start = 2 + Math.max(0, first - 0x80);
    const end = start + (start === 2 ? first : rest.readUIntBE(2, start - 2));
    children.push({ tag: rest.readUInt8(0), content: rest.subarray(start, end) });
    rest = rest.subarray(end);
  }
  return children;
}
