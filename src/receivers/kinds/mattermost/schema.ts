import { secretUrl } from '../../../base/schema/formats.ts';
import {
  bool,
  type Fields,
  nonEmptyText,
  list,
  object,
  optional,
  text,
  transform,
} from '../../../base/schema/schema.ts';
import { atMostOne } from '../../../go/http-client/config/rules.ts';
import { type GivenSettings, kindSchema, type ResolvedConfig } from '../../kind-schema.ts';

const fieldShape = () => ({
  title: nonEmptyText(),
  value: nonEmptyText(),
  short: optional(bool()),
});

const field = () =>
  transform(object(fieldShape()), (given, report) => {
    if (given?.title === undefined) report('missing title in Mattermost field configuration');
    if (given?.value === undefined) report('missing value in Mattermost field configuration');
    return given;
  });

const beforeText = () => ({ fallback: text(), color: text(), pretext: text() });

/** The keys shared by a message and its attachments. */
const attachmentShape = () => ({
  ...beforeText(),
  author_name: text(),
  author_link: text(),
  author_icon: text(),
  title: text(),
  title_link: text(),
  fields: list(field()),
  thumb_url: text(),
  footer: text(),
  footer_icon: text(),
  image_url: text(),
});

const messageShape = () => ({
  channel: text(),
  username: text(),
  text: text(),
  ...attachmentShape(),
  icon_url: text(),
  icon_emoji: text(),
  attachments: list(object({ ...beforeText(), text: text(), ...attachmentShape() })),
  type: text(),
  props: object({ card: text() }),
  priority: object({
    priority: text(),
    requested_ack: bool(),
    persistent_notifications: bool(),
  }),
});

/** A message or attachment, keyed as in the YAML file. Strings are templates. */
export type MattermostMessage = Fields<ReturnType<typeof messageShape>>;
export type MattermostAttachment = Fields<ReturnType<typeof attachmentShape>>;

function withoutEmpty(given: GivenSettings): GivenSettings {
  return Object.fromEntries(
    Object.entries(given).filter(([, value]) => value !== '' && value !== false),
  );
}

export type MattermostConfig = ResolvedConfig<typeof mattermostSchema>;

export const mattermostSchema = kindSchema({
  sendResolved: true,
  shape: () => ({
    webhook_url: secretUrl(),
    webhook_url_file: nonEmptyText(),
    ...messageShape(),
  }),
  defaults: {
    username: '{{ template "mattermost.default.username" . }}',
    color: '{{ template "mattermost.default.color" . }}',
    text: '{{ template "mattermost.default.text" . }}',
    title: '{{ template "mattermost.default.title" . }}',
    title_link: '{{ template "mattermost.default.titlelink" . }}',
    fallback: '{{ template "mattermost.default.fallback" . }}',
  },
  check: (given, report) => atMostOne(given, ['webhook_url', 'webhook_url_file'], '', report),
  inherit: { webhook_url: 'mattermost_webhook_url' },
  required: { webhook_url: 'missing webhook_url or webhook_url_file on mattermost_config' },
  print: ({ attachments, props, priority }) => ({
    attachments: attachments?.map((each) => each && withoutEmpty(each)),
    props: props && withoutEmpty(props),
    priority: priority && withoutEmpty(priority),
  }),
  resolve: ({ http, webhookUrl, webhookUrlFile }, { own }) => ({
    http,
    webhookUrl,
    webhookUrlFile,
    message: own,
  }),
});
