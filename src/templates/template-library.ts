import type { Clock } from '../base/clock.ts';
import { CodedError, messageOf } from '../base/errors.ts';
import type { Steps } from '../base/time-slices.ts';
import type { Location } from '../go/zones/location.ts';
import { Zones } from '../go/zones/zones.ts';
import { goQuote } from '../base/encoding/go-quote.ts';
import { Pairs } from '../labels/pairs.ts';
import type { Limits } from '../go/text-template/limits.ts';
import { TemplateSet } from '../go/text-template/template-set.ts';
import type { Value } from '../go/text-template/values.ts';
import { alertmanagerFunctions, routeLabelsFunction } from './functions/functions.ts';
import { HtmlTemplateSet } from '../go/html-template/template-set.ts';
import { renderAll, RouteLabelRenderer } from './route-labels.ts';
import type { RenderedRouteLabels } from './route-labels.ts';
import { SHARED_TEMPLATES } from './shared-templates.ts';
import { isBinary, type TemplateSource } from './template-files.ts';
import { templateFingerprint } from './template-fingerprint.ts';
import { calledTemplates, undefinedReferences } from './undefined-references.ts';
import { readJsonData } from './values/json-data.ts';
import { alertCountOf, DataBuilder, routeLabelsOf } from './values/notification-data.ts';
import type { PlainData, TemplateInput } from './values/notification-data.ts';
import { TimeValues } from './values/time-values.ts';

export interface LibraryOptions {
  readonly clock: Clock;
  /** The local time zone, used by `.Local` and `now`. */
  readonly localZone: () => Location;
  /** `.ExternalURL`, without a trailing slash. */
  readonly externalUrl: string;
  /** Overrides the engine's limits for each execution. */
  readonly limits?: Partial<Limits>;
}

/** A templated setting to check when the configuration is loaded. */
export interface TextToCheck {
  /** Its path in the configuration: `receivers[0].slack_configs[0].title`. */
  readonly location: string;
  readonly text: string;
  readonly isHtml: boolean;
}

/** A template that will or may fail. */
export interface TemplateWarning {
  /** The path of the setting, or `path:line:column` in a template file. */
  readonly location: string;
  readonly message: string;
}

/**
 * Step limit per execution: about 100 ms, since it blocks the event loop. The limit grows with the
 * number of alerts, so that no notification fails because of its size; typical templates use less
 * than 1% of the allowance per alert.
 */
const BASE_STEPS = 200_000;
const STEPS_PER_ALERT = 10_000;

/** Configured templates repeat, but those that receivers generate must not accumulate. */
const MAX_CACHED_TEMPLATES = 2000;

/**
 * The templates of a configuration: the defaults, overridden by name by the template files, with
 * Alertmanager's functions and data. Templated settings run as unnamed templates in this set.
 */
export class TemplateLibrary {
  readonly zones: Zones;
  readonly #defaults: readonly string[];
  readonly #options: LibraryOptions;
  readonly #times: TimeValues;
  #parsed: TemplateSet | undefined;
  readonly #data: DataBuilder;
  /** File paths by template name. */
  readonly #paths = new Map<string, string>();
  readonly #textSets = new Map<string, TemplateSet>();
  readonly #htmlSets = new Map<string, HtmlTemplateSet>();
  /** Serves `routeLabels` during the current execution. */
  #routeLabels: RouteLabelRenderer | undefined;

  /**
   * `defaults` are the sources of the integrations' default templates.
   * Throws `template.parse` with the file and line of the first invalid source.
   */
  constructor(
    defaults: readonly string[],
    sources: readonly TemplateSource[],
    options: LibraryOptions,
  ) {
    this.zones = new Zones(options.localZone);
    this.#defaults = defaults;
    this.#options = options;
    this.#times = new TimeValues(this.zones);
    this.#data = new DataBuilder(this.#times, options.externalUrl);
    for (const { path, name, text } of sources)
      if (!isBinary(text)) this.#addFile(path, name, text);
  }

  /** Parsed lazily, so that configurations without custom templates start faster. */
  get #set(): TemplateSet {
    return (this.#parsed ??= this.#parseDefaults());
  }

  #parseDefaults(): TemplateSet {
    const { clock, limits = {} } = this.#options;
    const set = new TemplateSet({ missingKey: 'zero', limits });
    set.addFuncs(alertmanagerFunctions({ clock, zones: this.zones, times: this.#times }));
    set.addFuncs(routeLabelsFunction((name) => this.#routeLabels?.render(name) ?? ''));
    for (const text of [SHARED_TEMPLATES, ...this.#defaults]) set.parse('', text);
    return set;
  }

  #addFile(path: string, name: string, text: string): void {
    this.#paths.set(name, path);
    try {
      this.#set.parse(name, text);
    } catch (error) {
      throw new CodedError('template.parse', `${path}: ${messageOf(error)}`, { cause: error });
    }
  }

  /** The template data of a notification. Apply any limit on the number of alerts beforehand. */
  data(input: TemplateInput): Value {
    return this.#data.ofNotification(input);
  }

  /** A copy of `data` with only the alerts at `positions`, for messages with a size limit. See `DataBuilder`. */
  withAlerts(...args: Parameters<DataBuilder['withAlerts']>): Value {
    return this.#data.withAlerts(...args);
  }

  /** A copy of `data` with label values, annotation values and generator URLs replaced by `map`. */
  withValues(data: Value, map: (value: string, name: string) => string): Value {
    return this.#data.withValues(data, map);
  }

  /** Template data from plain values. Its route labels are still unrendered. */
  plainData(plain: PlainData): Value {
    return this.#data.ofPlain(plain);
  }

  /** Template data from JSON in the webhook format. Throws `template.data`. */
  jsonData(json: string): Value {
    return this.plainData(readJsonData(json, this.zones.local));
  }

  /**
   * Renders a template string. Throws `template.parse`, `template.exec` or `template.limit` with
   * Go's message.
   */
  executeText(text: string, data: Value): string {
    // Most settings contain no actions.
    if (!text.includes('{{')) return text.toWellFormed();
    return this.#run(text, data, (each) => this.#textSet(each).execute('', data, stepsFor(data)));
  }

  /** Like `executeText`, with contextual HTML escaping. */
  executeHtml(text: string, data: Value): string {
    if (text === '') return '';
    return this.#run(text, data, (each) => this.#htmlSet(each).execute('', data, stepsFor(data)));
  }

  /** Whether a template calls, directly or not, one that a template file defines. */
  callsCustom(text: string): boolean {
    if (this.#paths.size === 0) return false;
    const set = this.#textSet(text);
    const names = new Set(['']);
    for (const name of names) {
      const tree = set.lookup(name);
      if (tree === undefined) continue;
      if (this.#paths.has(tree.source.name)) return true;
      for (const called of calledTemplates(tree)) names.add(called);
    }
    return false;
  }

  /** Equal for texts that differ only in notation and in the names of the templates that they call. Never throws. */
  fingerprint(text: string): string {
    if (!text.includes('{{')) return text;
    try {
      return templateFingerprint(this.#textSet(text), '');
    } catch {
      // A setting with a syntax error loads, and fails only when it is rendered.
      return text;
    }
  }

  /**
   * Renders the route labels of a group, which are templates over the group's data and can
   * reference each other. Labels that fail are omitted and reported.
   */
  renderRouteLabels(input: TemplateInput): RenderedRouteLabels {
    if (input.routeLabels.size === 0) return { labels: Pairs.empty, failures: [] };
    // A group has no notification reason; Alertmanager uses this value.
    const data = this.#data.ofNotification({ ...input, reason: 'unknown' }, false);
    return this.#withRouteLabels(
      data,
      (text) => this.#textSet(text).execute('', data, stepsFor(data)),
      renderAll,
    );
  }

  /**
   * Executes templates on sample data (see `sampleNotifications`), and searches them and all
   * template files for calls to undefined templates. Returns at most one warning per location.
   * These are not errors, because a template can fail on samples and still work for real alerts.
   */
  *check(
    texts: readonly TextToCheck[],
    samples: readonly TemplateInput[],
  ): Steps<readonly TemplateWarning[]> {
    const data = samples.map((sample) => this.data(sample));
    // Generated configurations repeat a few templates thousands of times.
    const messages = new Map<string, string | undefined>();
    const failures: TemplateWarning[] = [];
    for (const { location, text, isHtml } of texts) {
      const key = `${isHtml} ${text}`;
      if (!messages.has(key)) messages.set(key, this.#checkText(text, isHtml, data));
      const message = messages.get(key);
      if (message !== undefined) failures.push({ location, message });
      yield;
    }
    return [...this.#checkFiles(), ...failures];
  }

  #checkText(text: string, isHtml: boolean, data: readonly Value[]): string | undefined {
    try {
      for (const each of data) {
        if (isHtml) this.executeHtml(text, each);
        else this.executeText(text, each);
      }
      const set = text === '' ? this.#set : this.#textSet(text);
      const tree = set.lookup('');
      const [missing] =
        tree === undefined ? [] : undefinedReferences(tree, (name) => isDefined(set, name));
      return missing === undefined ? undefined : `template ${goQuote(missing.name)} is not defined`;
    } catch (error) {
      return messageOf(error);
    }
  }

  #checkFiles(): readonly TemplateWarning[] {
    if (this.#paths.size === 0) return [];
    return this.#set.names.flatMap((name) => {
      const tree = this.#set.lookup(name);
      const path = this.#paths.get(tree?.source.name ?? '');
      if (tree === undefined || path === undefined) return [];
      const references = undefinedReferences(tree, (other) => isDefined(this.#set, other));
      return references.map((missing) => ({
        location: `${path}:${missing.line}:${missing.column}`,
        message: `template ${goQuote(missing.name)} is not defined`,
      }));
    });
  }

  /** Executes `text`, with `routeLabels` using the same data and escaping. */
  #run(text: string, data: Value, execute: (text: string) => string): string {
    return this.#withRouteLabels(data, execute, () => execute(text));
  }

  #withRouteLabels<T>(
    data: Value,
    execute: (text: string) => string,
    run: (renderer: RouteLabelRenderer) => T,
  ): T {
    const { values, areRendered } = routeLabelsOf(data);
    const outer = this.#routeLabels;
    this.#routeLabels = new RouteLabelRenderer(values, areRendered, execute);
    try {
      return run(this.#routeLabels);
    } finally {
      this.#routeLabels = outer;
    }
  }

  #textSet(text: string): TemplateSet {
    return cached(this.#textSets, text, () => this.#set.clone().remove('').parse('', text));
  }

  #htmlSet(text: string): HtmlTemplateSet {
    return cached(this.#htmlSets, text, () => new HtmlTemplateSet(this.#textSet(text)));
  }
}

function stepsFor(data: Value): number {
  return BASE_STEPS + STEPS_PER_ALERT * alertCountOf(data);
}

function isDefined(set: TemplateSet, name: string): boolean {
  return set.lookup(name) !== undefined;
}

function cached<T>(cache: Map<string, T>, text: string, make: () => T): T {
  const found = cache.get(text);
  if (found !== undefined) return found;
  const made = make();
  if (cache.size === MAX_CACHED_TEMPLATES) cache.clear();
  cache.set(text, made);
  return made;
}
