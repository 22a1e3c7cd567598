import type { Alert } from './alert.ts';

/**
 * Annotation with the alert's identity: `<source>/id/<sender's ID>`, or `<source>/labels/<hash>` if the sender has no ID.
 * It is part of the alert, so it survives restarts and reaches every replica that has the alert. As an annotation it
 * does not affect fingerprints, grouping or silences. The format is stored: do not change it.
 */
export const ID_ANNOTATION = 'source_alert_id';

/** Empty for alerts from API v2, and for those that an earlier release stored. */
export function storedIdentity(alert: Pick<Alert, 'annotations'>): string {
  return alert.annotations.get(ID_ANNOTATION);
}

export function sourceOfIdentity(identity: string): string {
  return identity.slice(0, identity.indexOf('/'));
}
