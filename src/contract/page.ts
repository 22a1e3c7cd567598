import type { MatcherView } from './common.ts';

/**
 * Web UI defaults from `page` in the extensions file. Embedded as JSON in `<meta name="page-defaults">`, so that the
 * first view needs no extra request.
 */
export interface PageDefaults {
  /** The server's time when it sent the page. `GET /changes` keeps the web UI's clock in step afterwards. */
  readonly nowMs?: number;
  /** Defaults to the browser's language. */
  readonly language?: 'en' | 'zh';
  readonly views: readonly SharedView[];
  /** Name of the initial view. Defaults to all alerts. */
  readonly startView?: string;
  /** Set if the extensions file has on-call schedules. */
  readonly hasSchedules?: true;
  /** Omitted without access control. */
  readonly access?: PageAccess;
}

/** Identity and access settings that the web UI needs before its first API request. */
export interface PageAccess {
  readonly canView: boolean;
  /** Omitted if the client is anonymous. */
  readonly user?: { readonly name: string; readonly subject: string; readonly canSignOut: boolean };
  /** For a responder with a scope, the shared views that show only alerts in it. */
  readonly viewsInScope?: readonly string[];
  readonly signInMethods: readonly ('oidc' | 'password')[];
}

/** A saved alert filter that every user sees as a tab. */
export interface SharedView {
  readonly name: string;
  readonly matchers: readonly MatcherView[];
  readonly receiver?: string;
}
