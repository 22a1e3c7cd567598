import { url } from '../../../base/schema/formats.ts';
import { nonEmptyText, secret, text } from '../../../base/schema/schema.ts';
import { atMostOne } from '../../../go/http-client/config/rules.ts';
import { kindSchema, type ResolvedConfig } from '../../kind-schema.ts';
import { withSlash } from '../../../go/http-client/url-parts.ts';

export type WechatConfig = ResolvedConfig<typeof wechatSchema>;

const MESSAGE_TYPES = ['text', 'markdown'] as const;

export const wechatSchema = kindSchema({
  sendResolved: false,
  mayBeNull: true,
  shape: () => ({
    api_secret: secret(),
    api_secret_file: nonEmptyText(),
    corp_id: nonEmptyText(),
    message: text(),
    api_url: url(),
    to_user: text(),
    to_party: text(),
    to_tag: text(),
    agent_id: text(),
    message_type: nonEmptyText(),
  }),
  defaults: {
    message: '{{ template "wechat.default.message" . }}',
    to_user: '{{ template "wechat.default.to_user" . }}',
    to_party: '{{ template "wechat.default.to_party" . }}',
    to_tag: '{{ template "wechat.default.to_tag" . }}',
    agent_id: '{{ template "wechat.default.agent_id" . }}',
  },
  check: (given, report) => {
    const type = given.message_type ?? 'text';
    if (!MESSAGE_TYPES.some((each) => each === type)) {
      const message = `weChat message type ${JSON.stringify(type)} does not match valid options ^(text|markdown)$`;
      report(message, { path: ['message_type'] });
    }
    atMostOne(given, ['api_secret', 'api_secret_file'], '', report);
  },
  inherit: {
    api_secret: 'wechat_api_secret',
    corp_id: 'wechat_api_corp_id',
    api_url: 'wechat_api_url',
  },
  required: {
    api_url: 'no global Wechat URL set',
    api_secret: 'no global Wechat Api Secret set either inline or in a file',
    corp_id: 'no global Wechat CorpID set',
  },
  normalize: ({ api_url = '', message_type = 'text' }) => ({
    api_url: withSlash(api_url),
    message_type,
  }),
  resolve: ({ http, apiSecret, apiSecretFile, corpId, apiUrl, ...rest }) => ({
    // COMPAT(0.14.0): the key order of its site digest.
    http,
    apiSecret,
    apiSecretFile,
    corpId,
    apiUrl,
    ...rest,
    messageType: MESSAGE_TYPES.find((type) => type === rest.messageType) ?? 'text',
  }),
});
