import { url } from '../../../base/schema/formats.ts';
import {
  bool,
  nonEmptyText,
  list,
  object,
  optional,
  secretText,
  text,
} from '../../../base/schema/schema.ts';
import { atMostOne } from '../../../go/http-client/config/rules.ts';
import { type GivenSettings, kindSchema, type ResolvedConfig } from '../../kind-schema.ts';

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

export type RocketchatConfig = ResolvedConfig<typeof rocketchatSchema>;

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
  inherit: {
    api_url: 'rocketchat_api_url',
    token_id: 'rocketchat_token_id',
    token: 'rocketchat_token',
  },
  required: {
    token_id: 'no global Rocketchat TokenID set either inline or in a file',
    token: 'no global Rocketchat Token set either inline or in a file',
  },
  print: (settings) => ({
    fields: settings.fields?.map((each) => each && { ...EMPTY_FIELD, ...defined(each) }),
    actions: settings.actions?.map((each) => each && { ...EMPTY_ACTION, ...defined(each) }),
  }),
  resolve: ({ fields, shortFields, actions, ...rest }) => ({
    ...rest,
    apiUrl: rest.apiUrl ?? '',
    // It is only printed.
    linkNames: undefined,
    shortFields,
    fields: fields.filter((field) => field !== undefined),
    actions: actions.filter((action) => action !== undefined),
  }),
});
