/** Truncates an argument for a usage error. The text after a space, `=` or `:` may contain a password. */
export function redactArgument(arg: string): string {
  return arg.replace(/(=|\S[:\s]).+/s, '$1...');
}
