import { url } from '../../../base/schema/formats.ts';
import {
  bool,
  type Fields,
  nonEmptyText,
  list,
  object,
  optional,
  secretText,
  text,
} from '../../../base/schema/schema.ts';
import type { Secret } from '../../../base/secret.ts';
import { atMostOne } from '../../../http-client/config/rules.ts';
import type { HttpConfig } from '../../../http-client/config/schema.ts';
import type { ReceiverDefaults } from '../../defaults-schema.ts';
import { type GivenSettings, inheritSecret, kindSchema } from '../../kind-schema.ts';

// Alertmanager's structs have no YAML tags here, so the keys are the lowercased field names.
const fieldShape = () => ({ short: optional(bool()), title: text(), value: text() });
const actionShape = () => ({
  type: text(),
  text: text(),
  url: text(),
  imageurl: text(),
  iswebview: bool(),
  webviewheightratio: text(),
  msg: text(),
  msginchatwindow: bool(),
  msgprocessingtype: text(),
});

/** Alertmanager prints the unset keys of these structs too. */
const EMPTY_FIELD = { short: null, title: '', value: '' };
const EMPTY_ACTION = {
  type: '',
  text: '',
  url: '',
  imageurl: '',
  iswebview: false,
  webviewheightratio: '',
  msg: '',
  msginchatwindow: false,
  msgprocessingtype: '',
};

function defined(given: GivenSettings): GivenSettings {
  return Object.fromEntries(Object.entries(given).filter(([, value]) => value !== undefined));
}

/** One entry of `rocketchat_configs`. Message strings are templates. */
export interface RocketchatConfig {
  readonly http: HttpConfig;
  readonly apiUrl: string;
  /** The token and its user ID are each set inline or in a file. */
  readonly token: Secret | undefined;
  readonly tokenFile: string | undefined;
  readonly tokenId: Secret | undefined;
  readonly tokenIdFile: string | undefined;
  readonly channel: string;
  readonly color: string;
  readonly title: string;
  readonly titleLink: string;
  readonly text: string;
  /** Shown above the attachment and in push notifications. */
  readonly messageText: string;
  readonly emoji: string;
  readonly iconUrl: string;
  readonly imageUrl: string;
  readonly thumbUrl: string;
  /** The default for fields without `short`. */
  readonly shortFields: boolean;
  readonly fields: readonly RocketchatField[];
  readonly actions: readonly RocketchatAction[];
}

/** Keyed as in the YAML file. */
export type RocketchatField = Fields<ReturnType<typeof fieldShape>>;
export type RocketchatAction = Fields<ReturnType<typeof actionShape>>;

export const rocketchatSchema = kindSchema({
  sendResolved: false,
  mayBeNull: true,
  shape: () => ({
    api_url: url(),
    token_id: optional(secretText()),
    token_id_file: nonEmptyText(),
    token: optional(secretText()),
    token_file: nonEmptyText(),
    channel: text(),
    color: text(),
    title: text(),
    title_link: text(),
    text: text(),
    message_text: text(),
    fields: list(object(fieldShape())),
    short_fields: bool(),
    emoji: text(),
    icon_url: text(),
    image_url: text(),
    thumb_url: text(),
    link_names: bool(),
    actions: list(object(actionShape())),
  }),
  defaults: {
    color: '{{ if eq .Status "firing" }}red{{ else }}green{{ end }}',
    emoji: '{{ template "rocketchat.default.emoji" . }}',
    icon_url: '{{ template "rocketchat.default.iconurl" . }}',
    text: '{{ template "rocketchat.default.text" . }}',
    title: '{{ template "rocketchat.default.title" . }}',
    title_link: '{{ template "rocketchat.default.titlelink" . }}',
    short_fields: false,
    link_names: false,
  },
  check: (given, report) => {
    atMostOne(given, ['token', 'token_file'], '', report);
    atMostOne(given, ['token_id', 'token_id_file'], '', report);
  },
  alwaysPrinted: ['short_fields', 'link_names'],
  inherit: (settings, { defaults }) => ({
    ...settings,
    api_url: settings.api_url ?? defaults.rocketchat_api_url,
    ...credentialsOf(settings, defaults),
    fields: settings.fields?.map((each) => each && { ...EMPTY_FIELD, ...defined(each) }),
    actions: settings.actions?.map((each) => each && { ...EMPTY_ACTION, ...defined(each) }),
  }),
  resolve: (settings, { defaults, http }, report): RocketchatConfig => {
    const {
      token_id: tokenId,
      token_id_file: tokenIdFile,
      token,
      token_file: tokenFile,
    } = credentialsOf(settings, defaults);
    if (tokenId === undefined && tokenIdFile === undefined) {
      report('no global Rocketchat TokenID set either inline or in a file');
    }
    if (token === undefined && tokenFile === undefined) {
      report('no global Rocketchat Token set either inline or in a file');
    }
    return {
      http: http.effective,
      apiUrl: settings.api_url ?? defaults.rocketchat_api_url ?? '',
      tokenId,
      tokenIdFile,
      token,
      tokenFile,
      channel: settings.channel ?? '',
      color: settings.color,
      title: settings.title,
      titleLink: settings.title_link,
      text: settings.text,
      messageText: settings.message_text ?? '',
      emoji: settings.emoji,
      iconUrl: settings.icon_url,
      imageUrl: settings.image_url ?? '',
      thumbUrl: settings.thumb_url ?? '',
      shortFields: settings.short_fields,
      fields: (settings.fields ?? []).filter((field) => field !== undefined),
      actions: (settings.actions ?? []).filter((action) => action !== undefined),
    };
  },
});

interface Credentials {
  readonly token_id: Secret | undefined;
  readonly token_id_file: string | undefined;
  readonly token: Secret | undefined;
  readonly token_file: string | undefined;
}

function credentialsOf(own: Credentials, defaults: ReceiverDefaults): Credentials {
  const [token_id, token_id_file] = inheritSecret(
    [own.token_id, own.token_id_file],
    [defaults.rocketchat_token_id, defaults.rocketchat_token_id_file],
  );
  const [token, token_file] = inheritSecret(
    [own.token, own.token_file],
    [defaults.rocketchat_token, defaults.rocketchat_token_file],
  );
  return { token_id, token_id_file, token, token_file };
}
