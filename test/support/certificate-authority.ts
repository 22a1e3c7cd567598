import { execFileSync } from 'node:child_process';
import { X509Certificate } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { devNull } from 'node:os';
import { join } from 'node:path';

export const CA_EXTENSIONS = [
  'basicConstraints=critical,CA:TRUE',
  'keyUsage=critical,keyCertSign,cRLSign',
];

/** PEM texts, and the files that hold them. */
export interface Certificate {
  readonly cert: string;
  readonly key: string;
  /** `cert`, followed by its issuers other than the root. */
  readonly chain: string;
  readonly certFile: string;
  readonly keyFile: string;
  readonly chainFile: string;
  readonly isSelfSigned: boolean;
}

export interface CertificateRequest {
  /** Self-signed if undefined. */
  readonly issuer?: Certificate | undefined;
  /** In the syntax of `openssl req -addext`. */
  readonly extensions: readonly string[];
  readonly isExpired?: boolean;
  /** The signature's hash. Defaults to `sha256`. */
  readonly digest?: string;
  /** A certificate whose subject and key are kept. */
  readonly renews?: Certificate;
}

/** Issues a certificate with openssl. `name` is its common name, and names its files in `directory`. */
export function issue(
  directory: string,
  name: string,
  { issuer, extensions, isExpired, digest = 'sha256', renews }: CertificateRequest,
): Certificate {
  const [certFile, keyFile, chainFile] = ['crt', 'key', 'chain'].map((suffix) =>
    join(directory, `${name}.${suffix}`),
  ) as [string, string, string];
  const openssl = (args: string, more: readonly string[], input = ''): string =>
    execFileSync('openssl', [...args.split(' '), ...more], {
      input,
      encoding: 'utf8',
      stdio: 'pipe',
    });
  const key = renews
    ? ['-key', renews.keyFile]
    : ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256'];
  const subject = renews ? new X509Certificate(renews.cert).subject : `CN=${name}`;
  const request = openssl('req -new -nodes', [
    ...[...key, '-config', devNull, '-subj', `/${subject}`, '-keyout', keyFile],
    ...extensions.flatMap((each) => ['-addext', each]),
  ]);
  const signer = issuer ? ['-CA', issuer.certFile, '-CAkey', issuer.keyFile] : ['-key', keyFile];
  const cert = openssl(
    `x509 -req -${digest} -copy_extensions copy -days ${isExpired === true ? -1 : 2}`,
    signer,
    request,
  );
  const chain = cert + (issuer === undefined || issuer.isSelfSigned ? '' : issuer.chain);
  writeFileSync(certFile, cert);
  writeFileSync(chainFile, chain);
  return {
    cert,
    key: readFileSync(keyFile, 'utf8'),
    chain,
    certFile,
    keyFile,
    chainFile,
    isSelfSigned: issuer === undefined,
  };
}
