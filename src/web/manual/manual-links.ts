/** The pages of the manual that the web UI includes. Each also needs an exception in .dockerignore. */
export type ManualTopic = 'heartbeat-monitoring' | 'history' | 'silences';

export function manualHref(topic: ManualTopic): string {
  return `#/help/${topic}`;
}
