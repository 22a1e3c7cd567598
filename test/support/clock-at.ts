/** The environment of a process whose wall clock continues from `nowMs`. */
export function clockAt(nowMs: number | undefined): Readonly<Record<string, string>> {
  if (nowMs === undefined) return {};
  const shift = `const { now } = Date; Date.now = () => now() + ${nowMs - Date.now()};`;
  const preload = `--import=data:text/javascript,${encodeURIComponent(shift)}`;
  return { NODE_OPTIONS: `${process.env['NODE_OPTIONS'] ?? ''} ${preload}` };
}
