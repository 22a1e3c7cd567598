import type { Texts } from './en.ts';
import { access } from './zh/access.ts';
import { acknowledgements } from './zh/acknowledgements.ts';
import { alerts } from './zh/alerts.ts';
import { cluster } from './zh/cluster.ts';
import { explain } from './zh/explain.ts';
import { incidentActions } from './zh/incident-actions.ts';
import { inputs } from './zh/inputs.ts';
import { notifications } from './zh/notifications.ts';
import { onCall } from './zh/on-call.ts';
import { planned } from './zh/planned.ts';
import { review } from './zh/review.ts';
import { routes } from './zh/routes.ts';
import { shell } from './zh/shell.ts';
import { silences } from './zh/silences.ts';
import { status } from './zh/status.ts';
import { timeline } from './zh/timeline.ts';
import { warnings } from './zh/warnings.ts';

/** Simplified Chinese messages. */
export const zh: Texts = {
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
};
