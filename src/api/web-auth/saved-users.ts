import * as z from 'zod/mini';
import type { Logger } from '../../base/logger.ts';
import type { ReplacedFile } from '../../base/node/replaced-file.ts';
import { Secret } from '../../base/secret.ts';
import type { WebConfig } from './web-config.ts';

type StoredFile = Pick<ReplacedFile, 'read' | 'write'>;

const schema = z.object({ path: z.string(), users: z.array(z.tuple([z.string(), z.string()])) });

/**
 * The last password hashes, for a startup that finds the web configuration file empty. Without them, the server could only be
 * public or page nobody. They are kept out of the state, which is replicated and may be loaded after the server listens.
 */
export class SavedUsers {
  readonly #file: StoredFile;
  readonly #logger: Logger;
  /** The content of the file. Empty without users, so that a server that never had any writes nothing. */
  #text = '';

  constructor(file: StoredFile, logger: Logger) {
    this.#file = file;
    this.#logger = logger;
  }

  /** Empty if they are from another path: a new deployment, such as the Prometheus Operator's, may have an empty file on purpose. */
  load(path: string): WebConfig['users'] {
    try {
      this.#text = this.#file.read() ?? '';
      const saved = this.#text === '' ? undefined : schema.parse(JSON.parse(this.#text));
      const users = saved?.path === path ? saved.users : [];
      return new Map(users.map(([name, hash]) => [name, new Secret(hash)]));
    } catch (error) {
      // The message of a syntax error quotes the content.
      const err = error instanceof SyntaxError ? 'invalid JSON' : error;
      this.#logger.warn('failed to read the saved password hashes; ignoring them', { err });
      return new Map();
    }
  }

  /** Writes in the background, and only a change. */
  save(path: string, hashes: WebConfig['users']): void {
    const users = Array.from(hashes, ([name, hash]) => [name, hash.reveal()]);
    const text = users.length === 0 ? '' : JSON.stringify({ path, users });
    if (text === this.#text) return;
    this.#text = text;
    this.#file.write(text).catch((error: unknown) => {
      this.#logger.warn(
        'failed to save password hashes; a restart with an empty web configuration file would not use them',
        { err: error },
      );
    });
  }
}
