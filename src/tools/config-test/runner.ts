// The interface between `tocsin test` and run-test-file.ts, which needs the server's modules. The two are in
// different bundles, so only plain data may cross it.
import type { ExplainResponse } from '../../contract/explain.ts';
import type { Feature } from '../../base/flags/features.ts';

export interface TestFileRequest {
  readonly file: string;
  readonly features: ReadonlySet<Feature>;
  readonly isSelected: (testName: string) => boolean;
  /** `print` requires no assertions and checks none. */
  readonly mode: 'check' | 'print';
  readonly onWarning?: (message: string) => void;
}

/** Alerts are sorted by their names in the test. An alert that the test does not declare is named by its labels. */
export interface TestNotification {
  /** Since the start of the test. Undefined in an expectation that accepts any time. */
  readonly atMs: number | undefined;
  readonly receiver: string;
  /** The member that an on-call receiver notifies. Absent for the receiver's own integrations. */
  readonly member?: string | undefined;
  /** The contact method of an escalation step. */
  readonly by?: string | undefined;
  readonly firing: readonly string[];
  readonly resolved: readonly string[];
}

/** A difference between the expected and the actual notifications. */
export interface NotificationFailure {
  readonly kind: 'missing' | 'unexpected' | 'out of order';
  readonly notification: TestNotification;
}

export interface RoutingFailure {
  readonly kind: 'routing';
  readonly alert: string;
  readonly expected: readonly string[];
  readonly actual: readonly string[];
}

/** The test could not finish, because an event was impossible or a limit was exceeded. */
interface RunFailure {
  readonly kind: 'error';
  readonly message: string;
}

/** `location` is `file:line:column`. */
export type TestFailure = (NotificationFailure | RoutingFailure | RunFailure) & {
  readonly location: string;
};

/** The state of an alert at the time of the first failure. */
export interface TestExplanation {
  readonly alert: string;
  /** Since the start of the test. */
  readonly atMs: number;
  readonly response: ExplainResponse;
}

export interface TestResult {
  readonly name: string;
  /** The receivers of each alert, by its name. */
  readonly routing: ReadonlyMap<string, readonly string[]>;
  /** Undefined if the test has no `until`, or could not finish. */
  readonly notifications: readonly TestNotification[] | undefined;
  /** Empty if the test passed. */
  readonly failures: readonly TestFailure[];
  readonly explanation: TestExplanation | undefined;
}

/** Runs the selected tests of a file. Rejects with one line per problem if the file or its configuration is invalid. */
export type TestFileRunner = (request: TestFileRequest) => Promise<readonly TestResult[]>;
