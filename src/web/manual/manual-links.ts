/** The pages of the manual that the web UI includes. Each also needs an import in manual-page.tsx and an exception in .dockerignore. */
export const MANUAL_PATHS = {
  acknowledgements: 'docs/guides/acknowledgements.md',
  escalation: 'docs/guides/escalation.md',
  'heartbeat-monitoring': 'docs/guides/heartbeat-monitoring.md',
  history: 'docs/guides/history.md',
  inhibition: 'docs/guides/inhibition.md',
  'maintenance-windows': 'docs/guides/maintenance-windows.md',
  routing: 'docs/guides/routing.md',
  schedules: 'docs/reference/schedules.md',
  silences: 'docs/guides/silences.md',
} as const;

export type ManualTopic = keyof typeof MANUAL_PATHS;

/** `section` is the anchor of a heading. */
export function manualHref(topic: ManualTopic, section = ''): string {
  return section === '' ? `#/help/${topic}` : `#/help/${topic}/${section}`;
}
