import { url } from '../../../base/schema/formats.ts';
import {
  bool,
  nonEmptyText,
  list,
  map,
  object,
  secret,
  text,
  transform,
} from '../../../base/schema/schema.ts';
import { atMostOne } from '../../../go/http-client/config/rules.ts';
import { kindSchema, type ResolvedConfig } from '../../kind-schema.ts';
import { filledTexts, sortedKeys } from '../../sorted-keys.ts';
import { withSlash } from '../../../go/http-client/url-parts.ts';

export type OpsgenieConfig = ResolvedConfig<typeof opsgenieSchema>;

export interface OpsgenieResponder {
  readonly id: string;
  readonly name: string;
  readonly username: string;
  readonly type: string;
}

const RESPONDER_TYPES = /^(team|teams|user|escalation|schedule)$/i;

const responder = () =>
  transform(
    object({ id: nonEmptyText(), name: nonEmptyText(), username: nonEmptyText(), type: text() }),
    (given, report): OpsgenieResponder => {
      if (given?.id === undefined && given?.name === undefined && given?.username === undefined) {
        report(
          'opsGenieConfig responder has to have at least one of id, username or name specified',
        );
      }
      const type = given?.type ?? '';
      if (!type.includes('{{') && !RESPONDER_TYPES.test(type)) {
        report(
          'opsGenieConfig responder type does not match valid options ^(team|teams|user|escalation|schedule)$',
        );
      }
      const { id = '', name = '', username = '' } = given ?? {};
      return { id, name, username, type };
    },
  );

export const opsgenieSchema = kindSchema({
  sendResolved: true,
  mayBeNull: true,
  shape: () => ({
    api_key: secret(),
    api_key_file: nonEmptyText(),
    api_url: url(),
    message: text(),
    description: text(),
    source: text(),
    details: map(text()),
    entity: text(),
    responders: list(responder()),
    actions: text(),
    tags: text(),
    note: text(),
    priority: text(),
    update_alerts: bool(),
  }),
  defaults: {
    message: '{{ template "opsgenie.default.message" . }}',
    description: '{{ template "opsgenie.default.description" . }}',
    source: '{{ template "opsgenie.default.source" . }}',
  },
  check: (given, report) => atMostOne(given, ['api_key', 'api_key_file'], '', report),
  inherit: { api_key: 'opsgenie_api_key', api_url: 'opsgenie_api_url' },
  required: {
    api_url: 'no global OpsGenie URL set',
    api_key: 'no global OpsGenie API Key set either inline or in a file',
  },
  normalize: ({ api_url = '' }) => ({ api_url: withSlash(api_url) }),
  print: ({ details, responders }) => ({
    details: sortedKeys(details),
    responders: responders?.map((each) => filledTexts({ ...each })),
  }),
});
