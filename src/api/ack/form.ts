import { MAX_NOTE_LENGTH } from '../../contract/reassignments.ts';
import { parseQueryString } from '../http/query-string.ts';
import type { AckError } from './texts.ts';

/** In characters. */
export const MAX_NAME_LENGTH = 100;
export const MAX_COMMENT_LENGTH = 1000;
const FINGERPRINT = /[0-9a-f]{16}/g;

export interface FormValues {
  readonly by: string;
  readonly comment: string;
  /** Fingerprints of the selected alerts. Undefined selects all that are not muted. */
  readonly alerts?: ReadonlySet<string>;
  /** Whether to include the alerts that join the incident. */
  readonly includeNew?: boolean;
  /** The target of a reassignment, whose note is `comment`. Empty asks for the list of targets. */
  readonly to?: string | undefined;
}

export interface SubmittedForm extends FormValues {
  readonly alerts: ReadonlySet<string>;
  /** When the page was rendered. Alerts that started later were not on it. */
  readonly seenAtMs: number;
  /** Whether the user has chosen to acknowledge alerts that others hold. */
  readonly includeReassigned: boolean;
  /** The ID of the acknowledgement to undo. If set, only `by` is used. */
  readonly undo: string | undefined;
  /** The ID of the acknowledgement to update. If set, the selection is not used. */
  readonly update: string | undefined;
  /** The ID of the preview to confirm. If set, `alerts` are those of the preview. */
  readonly escalate: string | undefined;
  /** The fingerprint of the manual page to resolve. If set, the selection is not used. */
  readonly resolve: string | undefined;
  /** The button that submitted an update. Neither adds only a note. */
  readonly takeOver: boolean;
  readonly extend: boolean;
  /** Undefined if the form is valid. */
  readonly error: AckError | undefined;
}

/** The ID of the acknowledgement, escalation preview or manual page that a submission acted on, or why it failed. */
export type Outcome = { readonly id: string } | { readonly error: AckError };

/**
 * Parses the form. Each checkbox sends an `alert` field with one or more fingerprints.
 * `authorOf` replaces the name in the form with a verified one, if there is one.
 */
export function readForm(body: string, authorOf: (claimed: string) => string): SubmittedForm {
  const fields = parseQueryString(body);
  const { by = [], comment = [], seen = [], alert = [], undo = [] } = fields;
  const { note = [], 'take-over': takeOver = [], extend = [] } = fields;
  const [update] = [...note, ...takeOver, ...extend];
  const [resolve] = fields['resolve'] ?? [];
  const [to] = fields['to'] ?? [];
  const { reassigned } = fields;
  const [escalate] = fields['escalate'] ?? [];
  const needsSelection = (update ?? resolve) === undefined;
  const values = { by: authorOf(oneLine(by[0])), comment: (comment[0] ?? '').trim() };
  const alerts = new Set((reassigned ?? alert).flatMap((each) => each.match(FINGERPRINT) ?? []));
  const noName = missingNameError(needsSelection && escalate === undefined, to);
  return {
    ...values,
    alerts,
    includeNew: fields['include-new'] !== undefined,
    includeReassigned: reassigned !== undefined,
    seenAtMs: Number(seen[0] ?? Number.NaN),
    undo: undo[0],
    update,
    escalate,
    to,
    resolve,
    takeOver: takeOver.length > 0,
    extend: extend.length > 0,
    error:
      (values.by === '' ? noName : undefined) ??
      validate(values, to === undefined ? MAX_COMMENT_LENGTH : MAX_NOTE_LENGTH) ??
      (needsSelection && alerts.size === 0 ? 'noneSelected' : undefined),
  };
}

function missingNameError(isAcknowledging: boolean, to: string | undefined): AckError {
  if (isAcknowledging) return 'noName';
  return to === undefined ? 'noNameToContinue' : 'noNameToReassign';
}

function validate({ by, comment }: FormValues, maxCommentLength: number): AckError | undefined {
  if (by.length > MAX_NAME_LENGTH || comment.length > maxCommentLength) return 'tooLong';
  return undefined;
}

/** Replaces control characters and runs of whitespace with a single space. */
export function oneLine(text = ''): string {
  return text.replaceAll(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}\s]+/gu, ' ').trim();
}
