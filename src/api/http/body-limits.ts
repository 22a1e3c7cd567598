import { exceededJsonLimit, type JsonLimits } from '../../base/encoding/json-limits.ts';

/** Limits on a request body. For a form, `maxItems` counts fields and `maxStringLength` applies to one encoded field. */
export interface BodyLimits extends JsonLimits {
  readonly maxBytes: number;
  /** The handler gets the bytes. It decodes the charset, and then checks the limits other than `maxBytes`. */
  readonly isRaw?: true;
}

const KIB = 1024;
const MIB = 1024 * KIB;
const MAX_DEPTH = 64;

/** Generous, because one alert over a limit loses the whole batch: about 40,000 typical alerts fit. */
export const ALERTS_BODY: BodyLimits = {
  maxBytes: 32 * MIB,
  maxDepth: MAX_DEPTH,
  maxContainers: 250_000,
  maxItems: 1_000_000,
  maxStringLength: 8 * MIB,
};

/** One silence or one relayed message. Replicas exchange silences of up to 4 MiB. */
export const MESSAGE_BODY: BodyLimits = {
  maxBytes: 8 * MIB,
  maxDepth: MAX_DEPTH,
  maxContainers: 50_000,
  maxItems: 200_000,
  maxStringLength: 4 * MIB,
};

export const EXT_BODY: BodyLimits = {
  maxBytes: MIB,
  maxDepth: MAX_DEPTH,
  maxContainers: 10_000,
  maxItems: 20_000,
  maxStringLength: 512 * KIB,
};

/** Accepted without a login. Fits the fingerprints of 10,000 alerts and a comment. */
export const ACK_FORM_BODY: BodyLimits = {
  ...EXT_BODY,
  maxBytes: 512 * KIB,
  maxStringLength: 256 * KIB,
};

/** For handlers that do not read the body: some clients send one anyway. */
export const IGNORED_BODY: BodyLimits = { ...EXT_BODY };

/** Describes the first limit other than `maxBytes` that a body exceeds, or returns undefined. */
export function exceededBodyLimit(
  body: string,
  contentType: string | undefined,
  limits: BodyLimits,
): string | undefined {
  if (contentType?.toLowerCase().includes('x-www-form-urlencoded') !== true)
    return exceededJsonLimit(body, limits);
  // `curl -d` labels JSON as a form, so a handler may parse such a body either way.
  const asJson = /^\s*[[{]/.test(body) ? exceededJsonLimit(body, limits) : undefined;
  return asJson ?? exceededFormLimit(body, limits);
}

function exceededFormLimit(
  body: string,
  { maxItems, maxStringLength }: BodyLimits,
): string | undefined {
  for (let start = 0, field = 1; start < body.length; field++) {
    if (field > maxItems) return `more than ${maxItems} form fields`;
    const separator = body.indexOf('&', start);
    const end = separator < 0 ? body.length : separator;
    if (end - start > maxStringLength)
      return `form field ${field} is longer than ${maxStringLength} characters`;
    start = end + 1;
  }
  return undefined;
}
