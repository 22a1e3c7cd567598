import type { Generation } from '../../generation/generation.ts';
import type { Acknowledgements } from '../acknowledgements/acknowledgements.ts';
import type { Escalator } from '../escalation/escalator.ts';
import type { Directory } from '../people/directory.ts';
import type { OnCallStage } from '../schedules/on-call-stage.ts';

/** A generation with the full types of the parts that on-call has added to it. */
export interface OnCallGeneration extends Generation {
  readonly escalator: Escalator | undefined;
  readonly onCall: OnCallStage;
  readonly directory: Directory;
  readonly acknowledgements: Acknowledgements;
}
