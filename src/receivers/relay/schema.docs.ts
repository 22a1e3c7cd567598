import {
  parseExample,
  required,
  withFile,
  type KeysDocs,
  type SectionDocs,
} from '../../base/schema/key-docs.ts';
import { httpConfigDocs } from '../../go/http-client/config/schema.docs.ts';
import { relaySchema } from './schema.ts';

const applicationDocs: SectionDocs = {
  keys: {
    name: required('The name that requests use as `sender`.'),
    corp_id: required('ID of the company.'),
    agent_id: required('ID of the application.'),
    ...withFile('api_secret', 'Secret of the application. Required, inline or as a file.'),
  },
};

const relayDocs: SectionDocs = {
  keys: {
    applications: {
      text: 'WeCom applications that can message users. A request without `sender` uses the first.',
      section: applicationDocs,
    },
    api_url: {
      text: 'Base URL of the WeCom API.',
      default: parseExample(relaySchema(), {}).apiUrl,
    },
    robot_url: {
      text: 'Endpoint for group robots, without the key.',
      defaultText: '`<api_url>webhook/send`',
    },
    http_config: { text: 'HTTP client settings.', section: httpConfigDocs },
  },
};

export const extensionKeys: KeysDocs = {
  relay: {
    text: 'Forwards messages posted to `/<client>/webhook` to WeCom. An empty section enables it.',
    section: relayDocs,
  },
};
