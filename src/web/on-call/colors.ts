/** OKLCH hues. Neighbors differ clearly, and red is reserved for gaps. */
const HUES = [255, 150, 70, 310, 195, 110, 350, 282, 48, 225];

/** One hue per person. Up to ten members of a team differ, unless other teams have already fixed their hues. */
export function assignHues(teams: readonly (readonly string[])[]): ReadonlyMap<string, number> {
  const hues = new Map<string, number>();
  for (const members of teams)
    for (const member of members) {
      if (hues.has(member)) continue;
      const taken = new Set(members.map((each) => hues.get(each)));
      const candidates = [...HUES.slice(hues.size % HUES.length), ...HUES];
      hues.set(member, candidates.find((hue) => !taken.has(hue)) ?? candidates[0] ?? 0);
    }
  return hues;
}
