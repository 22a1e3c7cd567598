import { configTest } from './config-test-stage.ts';
import { CPU_LIMIT_STAGES } from './cpu-limit-stages.ts';
import { durability } from './durability-stage.ts';
import { inhibition, inhibitRules, silenceCreation, silences } from './muting-stages.ts';
import { readers } from './readers-stage.ts';
import { reload } from './reload-stage.ts';
import { mail, slack } from './render-stages.ts';
import { review } from './review-stage.ts';
import { routing } from './routes-stage.ts';
import { scrape } from './scrape-stage.ts';
import { SERVICE_STAGES } from './service-stages.ts';
import { small } from './small-stage.ts';
import {
  burst,
  ingest,
  list,
  memory,
  reads,
  scaling,
  startUp,
  storm,
  together,
  trickle,
} from './stages.ts';
import type { Stage } from './stages.ts';
import { stall } from './stall-stage.ts';
import { quiet, steady } from './steady-stages.ts';
import { stream } from './stream-stage.ts';
import { timeline } from './timeline-stage.ts';
import { token } from './token-stage.ts';

/** All stages, in execution order. */
export const STAGES: readonly Stage[] = [
  ingest,
  token,
  routing,
  durability,
  small,
  burst,
  memory,
  list,
  reads,
  readers,
  scrape,
  reload,
  stall,
  timeline,
  review,
  silenceCreation,
  silences,
  inhibition,
  inhibitRules,
  trickle,
  stream,
  together,
  storm,
  ...SERVICE_STAGES,
  steady,
  quiet,
  ...CPU_LIMIT_STAGES,
  slack,
  mail,
  startUp,
  scaling,
  configTest,
];
