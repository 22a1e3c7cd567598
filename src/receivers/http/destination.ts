import { hash } from 'node:crypto';
import { Secret } from '../../base/secret.ts';
import type { Destination, Notification } from '../../notify/notifier.ts';
import type { ReadText } from '../../go/http-client/file-texts.ts';
import type { HttpConfig } from '../../go/http-client/config/schema.ts';
import type { Templating } from '../templating.ts';

/** A destination before its templates are rendered. */
export interface DestinationParts extends Omit<Destination, 'key' | 'readers'> {
  /** The values that identify the destination within its integration type: URLs, tokens, token files, rooms. Each may be a template. */
  readonly parts: readonly Part[];
  /** The recipients, if the service applies one rate limit to several of them. */
  readonly readers?: readonly Part[];
}

/** A function supplies a value that can change without a reload. */
type Part = Secret | string | undefined | (() => string);

/** Returns the `destinationOf` function for an integration of type `kind`. */
export function destinationsOf(
  kind: string,
  { parts, readers = [], ...rest }: DestinationParts,
  templating: Templating,
): (notification: Notification) => Destination {
  const build = (render: (part: Part) => string): Destination => ({
    ...rest,
    key: JSON.stringify([kind, ...parts.map(render)]),
    ...(readers.length > 0 && { readers: JSON.stringify(readers.map(render)) }),
  });
  if ([...parts, ...readers].some((part) => typeof part === 'function' || isTemplate(part))) {
    return (notification) =>
      build((part) =>
        isTemplate(part) ? templating.renderOne(notification, textOf(part)) : textOf(part),
      );
  }
  return constant(build(textOf));
}

/** A closure in `destinationsOf` would retain the parts. */
function constant(destination: Destination): () => Destination {
  return () => destination;
}

/**
 * A part for a file that may contain a template, such as `url_file`. Destinations are determined synchronously, so this
 * supplies the content last read and refreshes it in the background. The path stands in until the first read succeeds.
 */
export function templateFile(path: string | undefined, readText: ReadText): Part {
  if (path === undefined) return undefined;
  let content = path;
  let isReading = false;
  const refresh = async (): Promise<void> => {
    isReading = true;
    try {
      content = (await readText(path)).trim();
    } catch {
      // The notifier reads the file too, and reports the error.
    }
    isReading = false;
  };
  void refresh();
  return () => {
    if (!isReading) void refresh();
    return content;
  };
}

/** A part that distinguishes the accounts at one URL: credentials, tenant headers and client certificates. */
export function accountOf(http: HttpConfig): string {
  const revealed = JSON.stringify(http, function (this: Record<string, unknown>, key, value) {
    const original = this[key];
    return original instanceof Secret ? original.reveal() : (value as unknown);
  });
  return hash('sha256', revealed);
}

function isTemplate(part: Part): boolean {
  return textOf(part).includes('{{');
}

function textOf(part: Part): string {
  if (typeof part === 'function') return part();
  return part instanceof Secret ? part.reveal() : (part ?? '');
}
