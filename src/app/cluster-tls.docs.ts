import { serverTlsDocs } from '../api/web-auth/web-config.docs.ts';
import { required, type SectionDocs } from '../base/schema/key-docs.ts';
import { tlsConfigDocs } from '../go/http-client/config/schema.docs.ts';

export const clusterTlsDocs: SectionDocs = {
  keys: {
    tls_server_config: {
      ...required('Settings for connections from peers.'),
      section: serverTlsDocs,
    },
    tls_client_config: { text: 'Settings for connections to peers.', section: tlsConfigDocs },
  },
};
