import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { CA_EXTENSIONS, type Certificate, issue } from '../../support/certificate-authority.ts';

export type Issuer = 'issuer-1' | 'issuer-2';

/** A private root CA with two issuing CAs. Files are replaced atomically, as a Kubernetes secret is. */
export class Pki {
  readonly rootFile: string;
  /** The bundle for `ca_file`. It never contains the root. */
  readonly caFile: string;
  readonly #directory: string;
  readonly #issuers: Readonly<Record<Issuer, Certificate>>;

  constructor(directory: string) {
    const root = issue(directory, 'root', { extensions: CA_EXTENSIONS });
    const request = { issuer: root, extensions: CA_EXTENSIONS };
    this.#directory = directory;
    this.#issuers = {
      'issuer-1': issue(directory, 'issuer-1', request),
      'issuer-2': issue(directory, 'issuer-2', request),
    };
    this.rootFile = root.certFile;
    this.caFile = join(directory, 'ca-bundle.pem');
    this.trust('issuer-1');
  }

  trust(...issuers: readonly Issuer[]): void {
    replace(this.caFile, issuers.map((issuer) => this.#issuers[issuer].cert).join(''));
  }

  /** The file with the certificate, issuing CA and key of `host`. */
  fileOf(host: string): string {
    return join(this.#directory, `${host}.pem`);
  }

  /** The current certificate of `host`, followed by its issuing CA, and its key. */
  pemOf(host: string): { readonly cert: string; readonly key: string } {
    const read = (suffix: string): string =>
      readFileSync(join(this.#directory, `${host}.${suffix}`), 'utf8');
    return { cert: read('chain'), key: read('key') };
  }

  /** Replaces the key and the certificate of `host`. */
  issue(host: string, issuer: Issuer): void {
    const { chain, key } = issue(this.#directory, host, {
      issuer: this.#issuers[issuer],
      extensions: ['basicConstraints=CA:FALSE', `subjectAltName=DNS:${host}`],
    });
    replace(this.fileOf(host), chain + key);
  }
}

function replace(file: string, text: string): void {
  writeFileSync(`${file}.new`, text);
  renameSync(`${file}.new`, file);
}
