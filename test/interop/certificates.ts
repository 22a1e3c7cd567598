import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { CA_EXTENSIONS, issue } from '../support/certificate-authority.ts';

const TLS_CONFIG = `
tls_server_config:
  cert_file: replica.crt
  key_file: replica.key
  client_ca_file: ca.crt
  client_auth_type: RequireAndVerifyClientCert
tls_client_config: { ca_file: ca.crt, cert_file: replica.crt, key_file: replica.key }
`;

/** Creates a CA and a certificate for 127.0.0.1 in `directory`. Returns the file for `--cluster.tls-config`. */
export async function writeTlsConfig(directory: string): Promise<string> {
  const issuer = issue(directory, 'ca', { extensions: CA_EXTENSIONS });
  const extensions = ['subjectAltName=IP:127.0.0.1', 'extendedKeyUsage=serverAuth,clientAuth'];
  issue(directory, 'replica', { issuer, extensions });
  const file = join(directory, 'tls.yml');
  await writeFile(file, TLS_CONFIG);
  return file;
}
