import { goDuration, secretUrl, url } from '../../../base/schema/formats.ts';
import {
  bool,
  type Fields,
  nonEmptyText,
  list,
  object,
  optional,
  type Report,
  secret,
  text,
  transform,
} from '../../../base/schema/schema.ts';
import { Secret } from '../../../base/secret.ts';
import { atMostOne } from '../../../go/http-client/config/rules.ts';
import type { HttpConfig } from '../../../go/http-client/config/schema.ts';
import {
  type GivenSettings,
  hasAny,
  type Inherited,
  kindSchema,
  type ResolvedConfig,
} from '../../kind-schema.ts';

const field = () =>
  transform(
    object({ title: nonEmptyText(), value: nonEmptyText(), short: optional(bool()) }),
    (given, report) => {
      if (given?.title === undefined) report('missing title in Slack field configuration');
      if (given?.value === undefined) report('missing value in Slack field configuration');
      return given;
    },
  );

const confirmation = () =>
  transform(
    object({ text: nonEmptyText(), title: text(), ok_text: text(), dismiss_text: text() }),
    (given, report) => {
      if (given !== undefined && given.text === undefined) {
        report('missing text in Slack confirmation configuration');
      }
      return given;
    },
  );

const action = () =>
  transform(
    object({
      type: nonEmptyText(),
      text: nonEmptyText(),
      url: nonEmptyText(),
      style: text(),
      name: nonEmptyText(),
      value: text(),
      confirm: confirmation(),
    }),
    (given, report) => {
      if (given?.type === undefined) report('missing type in Slack action configuration');
      if (given?.text === undefined) report('missing text in Slack action configuration');
      if (given?.url === undefined && given?.name === undefined) {
        report('missing name or url in Slack action configuration');
      }
      return given;
    },
  );

const shape = () => ({
  api_url: secretUrl(),
  api_url_file: nonEmptyText(),
  app_token: secret(),
  app_token_file: nonEmptyText(),
  app_url: url(),
  channel: text(),
  username: text(),
  color: text(),
  title: text(),
  title_link: text(),
  pretext: text(),
  text: text(),
  message_text: text(),
  fields: list(field()),
  short_fields: bool(),
  footer: text(),
  fallback: text(),
  callback_id: text(),
  icon_emoji: text(),
  icon_url: text(),
  image_url: text(),
  thumb_url: text(),
  link_names: bool(),
  mrkdwn_in: list(text()),
  actions: list(action()),
  update_message: bool(),
  post_updates_to_thread: bool(),
  timeout: goDuration(),
});

type Settings = Fields<ReturnType<typeof shape>>;

/** Keyed as in the YAML file. Strings are templates. */
export type SlackMessage = Omit<
  Settings,
  'api_url' | 'app_token' | 'timeout' | 'update_message' | 'post_updates_to_thread'
>;
export type SlackAction = NonNullable<NonNullable<Settings['actions']>[number]>;

/** An app token is stored as the authorization in `http`. */
export type SlackConfig = ResolvedConfig<typeof slackSchema>;

/** The endpoint that returns message IDs; incoming webhooks do not. */
const POST_URL = 'https://slack.com/api/chat.postMessage';

export const slackSchema = kindSchema({
  sendResolved: false,
  mayBeNull: true,
  shape,
  defaults: {
    color: '{{ template "slack.default.color" . }}',
    username: '{{ template "slack.default.username" . }}',
    title: '{{ template "slack.default.title" . }}',
    title_link: '{{ template "slack.default.titlelink" . }}',
    icon_emoji: '{{ template "slack.default.iconemoji" . }}',
    icon_url: '{{ template "slack.default.iconurl" . }}',
    pretext: '{{ template "slack.default.pretext" . }}',
    text: '{{ template "slack.default.text" . }}',
    fallback: '{{ template "slack.default.fallback" . }}',
    callback_id: '{{ template "slack.default.callbackid" . }}',
    footer: '{{ template "slack.default.footer" . }}',
    short_fields: false,
    link_names: false,
    update_message: false,
    post_updates_to_thread: false,
    timeout: 0,
  },
  check: checkSlack,
  alwaysPrinted: [
    'short_fields',
    'link_names',
    'update_message',
    'post_updates_to_thread',
    'timeout',
  ],
  print: (settings, inherited) => {
    const { http, apiUrl, apiUrlFile } = addressOf(settings, inherited, () => undefined);
    const { token, tokenFile } = tokenOf(settings, inherited);
    return {
      http_config: http,
      api_url: apiUrl,
      api_url_file: apiUrlFile,
      app_token: token,
      app_token_file: tokenFile,
      app_url: settings.app_url ?? inherited.defaults.slack_app_url,
      actions: settings.actions?.map((each) =>
        each?.url === undefined
          ? each
          : { ...each, name: undefined, value: undefined, confirm: undefined },
      ),
    };
  },
  resolve: ({ updateMessage, postUpdatesToThread, timeoutMs }, { own, report, ...inherited }) => ({
    ...addressOf(own, inherited, report),
    message: own,
    updateMessage,
    postUpdatesToThread,
    timeoutMs,
  }),
});

function checkSlack(given: GivenSettings, report: Report): void {
  atMostOne(given, ['api_url', 'api_url_file'], '', report);
  atMostOne(given, ['app_token', 'app_token_file'], '', report);
  const isBoth =
    hasAny(given, 'api_url', 'api_url_file') && hasAny(given, 'app_token', 'app_token_file');
  if (isBoth) {
    const message =
      'at most one of api_url/api_url_file & app_token/app_token_file must be configured';
    report(message, { code: 'exclusive' });
  }
}

/** Rejects the options that need message IDs. Called only for entries without an app token. */
function checkMessageIds(settings: Settings, apiUrl: Secret | undefined, report: Report): void {
  if (apiUrl?.reveal() === POST_URL) return;
  for (const key of ['update_message', 'post_updates_to_thread'] as const) {
    if (settings[key] !== true) continue;
    report(`${key} can only be used with bot tokens. api_url must be set to ${POST_URL}`);
  }
}

interface Address {
  readonly http: HttpConfig;
  readonly apiUrl: Secret | undefined;
  readonly apiUrlFile: string | undefined;
}

/** An app token takes precedence over any webhook URL, and uses the app URL. */
function addressOf(settings: Settings, inherited: Inherited, report: Report): Address {
  const { defaults, http } = inherited;
  const appUrl = settings.app_url ?? defaults.slack_app_url;
  if (appUrl === undefined) report('no global Slack App URL set');
  const isOwn = hasAny(settings, 'api_url', 'api_url_file');
  const apiUrl = isOwn ? settings.api_url : defaults.slack_api_url;
  const apiUrlFile = isOwn ? settings.api_url_file : defaults.slack_api_url_file;
  const { token, tokenFile } = tokenOf(settings, inherited);
  if (token === undefined && tokenFile === undefined) {
    if (apiUrl === undefined && apiUrlFile === undefined) {
      report('no Slack API URL nor App token set either inline or in a file');
    }
    checkMessageIds(settings, apiUrl, report);
    return { http: http.effective, apiUrl, apiUrlFile };
  }
  if (http.effective.authorization !== undefined) {
    report("http authorization can't be set when using Slack App tokens");
  }
  const authorization = {
    type: 'Bearer',
    ...(token !== undefined && { credentials: token }),
    ...(tokenFile !== undefined && { credentialsFile: tokenFile }),
  };
  return {
    http: { ...http.effective, authorization },
    apiUrl: new Secret(appUrl ?? ''),
    apiUrlFile: undefined,
  };
}

interface Token {
  readonly token: Secret | undefined;
  readonly tokenFile: string | undefined;
}

/** The global token applies only if the entry has no credentials of its own. */
function tokenOf(settings: Settings, { defaults, http }: Inherited): Token {
  if (hasAny(settings, 'app_token', 'app_token_file')) {
    return { token: settings.app_token, tokenFile: settings.app_token_file };
  }
  // A webhook cannot update messages, so those options need the token even if there is a URL file.
  const needsToken = settings.update_message === true || settings.post_updates_to_thread === true;
  const hasOwnUrl =
    hasAny(settings, 'api_url') || (hasAny(settings, 'api_url_file') && !needsToken);
  const inherits = http.own?.authorization === undefined && !hasOwnUrl;
  if (!inherits) return { token: undefined, tokenFile: undefined };
  return { token: defaults.slack_app_token, tokenFile: defaults.slack_app_token_file };
}
