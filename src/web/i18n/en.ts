import { access } from './en/access.ts';
import { acknowledgements } from './en/acknowledgements.ts';
import { alerts } from './en/alerts.ts';
import { cluster } from './en/cluster.ts';
import { explain } from './en/explain.ts';
import { incidentActions } from './en/incident-actions.ts';
import { inputs } from './en/inputs.ts';
import { notifications } from './en/notifications.ts';
import { onCall } from './en/on-call.ts';
import { planned } from './en/planned.ts';
import { review } from './en/review.ts';
import { routes } from './en/routes.ts';
import { shell } from './en/shell.ts';
import { silences } from './en/silences.ts';
import { status } from './en/status.ts';
import { timeline } from './en/timeline.ts';
import { warnings } from './en/warnings.ts';

/** English messages. `{name}` is a placeholder; the `_one` variant is used when `{n}` is 1. */
export const en = {
  ...access,
  ...acknowledgements,
  ...alerts,
  ...cluster,
  ...explain,
  ...incidentActions,
  ...inputs,
  ...notifications,
  ...onCall,
  ...planned,
  ...review,
  ...routes,
  ...shell,
  ...silences,
  ...status,
  ...timeline,
  ...warnings,
} as const;

export type Texts = Readonly<Record<keyof typeof en, string>>;
