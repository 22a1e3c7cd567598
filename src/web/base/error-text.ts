/** The fields in which services and proxies explain an error, or give its code. */
const EXPLAINING = /^(?:.*message|.*description|msg|errmsg|errors?|details?|title|reason)$/i;
const CODE = /code$/i;
/** A key with a scalar value or with a list of strings. Also matches in a truncated body. */
const FIELD =
  /"([\w.-]{1,64})"\s*:\s*\[?\s*((?:"(?:[^"\\]|\\.)*"(?:\s*,\s*(?="(?:[^"\\]|\\.)*"\s*[,\]]))?)+|[\w.-]+)/g;
const BODY_START = /(?:\[\s*)?\{\s*"[\w.-]+"\s*:/;

/** Replaces the JSON response body at the end of an error with its explanation and error code. */
export function withoutJson(error: string): string {
  const start = error.search(BODY_START);
  if (start < 0) return error;
  const fields = Array.from(error.slice(start).matchAll(FIELD), ([, name = '', json = '']) => ({
    name,
    value: valueOf(json),
  })).filter(({ value }) => value !== '');
  const explaining = fields.filter(({ name }) => EXPLAINING.test(name));
  const explanation = [...new Set(explaining.map(({ value }) => value))].join('; ');
  const others = (explanation === '' ? fields : fields.filter(({ name }) => CODE.test(name)))
    .map(({ name, value }) => `${name} ${value}`)
    .join(', ');
  const text =
    explanation !== '' && others !== '' ? `${explanation} (${others})` : explanation + others;
  return text === '' ? error : error.slice(0, start) + text;
}

function valueOf(json: string): string {
  try {
    return (JSON.parse(`[${json}]`) as readonly unknown[]).join('; ');
  } catch {
    return json;
  }
}
