interface FlagCommon {
  /** Without the leading hyphens. */
  readonly name: string;
  /** The default as it would be typed; empty for `strings` means none. */
  readonly default: string;
  /** Accepted for compatibility only. Using it logs a warning. */
  readonly isIgnored?: true;
  /** A later occurrence replaces an earlier one, because the files in `deploy/` set it before the user's flags. */
  readonly isOverridable?: true;
  /**
   * A boolean that also accepts `=true`, `=false` and an empty value, as Helm charts render it. Only for Tocsin's own
   * flags: Alertmanager rejects such a value, and would fail to start after a rollback.
   */
  readonly acceptsValue?: true;
  readonly help: string;
  /** Validation rule. `positive-in-cluster` applies only if clustering is enabled. */
  readonly rule?: 'not-empty' | 'positive' | 'positive-in-cluster';
}

/** A flag with a fixed set of values. */
export interface ChoiceFlag extends FlagCommon {
  readonly kind: 'choice';
  readonly choices: readonly string[];
  /** The prefix of the error for an invalid value. */
  readonly errorPrefix: string;
}

/** A flag that accepts any value of its type. */
export interface PlainFlag extends FlagCommon {
  readonly kind: 'string' | 'strings' | 'boolean' | 'integer' | 'number' | 'duration';
}

/** One row of the flag table. Durations are written in Go syntax and parsed to milliseconds. */
export type FlagSpec = ChoiceFlag | PlainFlag;
