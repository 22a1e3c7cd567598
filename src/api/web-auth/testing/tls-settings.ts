import type { TlsSettings } from '../../http/secure-server.ts';
import type { TlsMaterial } from '../tls-material.ts';
import { CERTIFICATE, KEY } from './certificates.ts';

const MATERIAL: TlsMaterial = {
  context: { cert: CERTIFICATE, key: KEY },
  clientAuth: 'NoClientCert',
  clientAllowedSans: undefined,
  pinnedClients: new Set(),
  checkChain: () => undefined,
};

/** A server with `CERTIFICATE` that requests no client certificates. */
export const TLS: Omit<TlsSettings, 'http2'> = {
  material: () => MATERIAL,
  allowsUncertified: () => false,
  onRejected: () => undefined,
};
