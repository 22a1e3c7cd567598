import { hash } from 'node:crypto';
import type { Logger } from '../../base/logger.ts';
import type { ReplacedFile } from '../../base/node/replaced-file.ts';

type StoredFile = Pick<ReplacedFile, 'read' | 'write'>;

/**
 * The digests of the team files in effect, one per line. With them, a restart decides a name collision as a reload does.
 * They are kept out of the state, which may be loaded after the configuration.
 */
export class SavedVersions {
  readonly #file: StoredFile;
  readonly #logger: Logger;
  /** Undefined until the first use, so that a server without teams never reads the file. */
  #digests: ReadonlySet<string> | undefined;

  constructor(file: StoredFile, logger: Logger) {
    this.#file = file;
    this.#logger = logger;
  }

  has(team: string, text: string): boolean {
    return this.#read().has(digestOf(team, text));
  }

  /** Writes in the background, and only a change. */
  save(versions: ReadonlyMap<string, { readonly text: string }>): void {
    const digests = new Set(Array.from(versions, ([team, { text }]) => digestOf(team, text)));
    if (digests.symmetricDifference(this.#read()).size === 0) return;
    this.#digests = digests;
    this.#file.write([...digests].join('\n')).catch((error: unknown) => {
      this.#logger.warn('failed to save the digests of the team files', { err: error });
    });
  }

  #read(): ReadonlySet<string> {
    try {
      return (this.#digests ??= new Set(this.#file.read()?.split('\n')));
    } catch (error) {
      this.#logger.warn('failed to read the digests of the team files', { err: error });
      return (this.#digests = new Set());
    }
  }
}

function digestOf(team: string, text: string): string {
  return hash('sha256', `${team}\0${text}`);
}
