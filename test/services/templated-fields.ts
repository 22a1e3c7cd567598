import type { ReceiverKind } from '../../src/receivers/kinds.ts';

/** Returns the template of one field, which renders `valid` unless the test blanks it. The default names the alert. */
export type Field = (valid?: string) => string;

type Settings = Readonly<Record<string, unknown>>;

const URL = 'https://example.org/a';

const attachment = (field: Field): Settings => ({
  color: field('danger'),
  title: field(),
  title_link: field(URL),
  text: field(),
  image_url: field(URL),
  thumb_url: field(URL),
  fields: [{ title: field('Host'), value: field('db1') }],
});

const mattermostAttachment = (field: Field): Settings => ({
  ...attachment(field),
  pretext: field('@alice'),
  fallback: field(),
  footer: field('footer'),
  footer_icon: field(URL),
  author_name: field('Tocsin'),
  author_link: field(URL),
  author_icon: field(URL),
});

const jira = (field: Field): Settings => ({
  summary: field(),
  labels: [field('db')],
  priority: field('High'),
  fields: { components: [{ name: field('db') }] },
});

/** Templates that select the destination. They have no fallback, so that nothing is misrouted. */
export const ADDRESS_KEYS = [
  ...['to', 'from', 'channel', 'room_id', 'routing_key', 'project', 'issue_type', 'topic'],
  ...['agent_id', 'to_user', 'to_party', 'to_tag', 'topic_arn', 'phone_number', 'target_arn'],
];

/** Each type's other templated fields, once for each setting that changes the payload. */
export const TEMPLATED_FIELDS: Readonly<
  Record<ReceiverKind, (field: Field) => readonly Settings[]>
> = {
  webhook: (field) => [{ payload: { title: field(), text: field() } }],
  email: (field) => [
    {
      headers: { Subject: field(), Cc: field('c@example.org'), 'X-Team': field('db') },
      html: field(),
      text: field(),
    },
  ],
  pagerduty: (field) => [
    {
      description: field(),
      severity: field('critical'),
      source: field('db1'),
      class: field('class'),
      component: field('component'),
      group: field('group'),
      client: field('Tocsin'),
      client_url: field(URL),
      details: { firing: field(), resolved: field() },
      images: [{ src: field(URL), alt: field('graph'), href: field(URL) }],
      links: [{ href: field(URL), text: field('runbook') }],
    },
  ],
  opsgenie: (field) => [
    {
      message: field(),
      description: field(),
      source: field('db1'),
      details: { host: field('db1') },
      entity: field('db1'),
      actions: field('restart'),
      tags: field('a,b'),
      note: field('note'),
      priority: field('P1'),
      responders: [
        { type: field('team'), name: field('db') },
        { type: 'user', username: field('alice') },
        { type: 'schedule', id: field('1') },
      ],
    },
  ],
  victorops: (field) => [
    {
      message_type: field('WARNING'),
      entity_display_name: field(),
      state_message: field(),
      monitoring_tool: field('Tocsin'),
      custom_fields: { host: field('db1') },
    },
  ],
  incidentio: (field) => [{ metadata: { host: field('db1') } }],
  jira: (field) => [
    { ...jira(field), description: field() },
    {
      ...jira(field),
      api_url: 'https://jira.atlassian.net/rest/api/3',
      description: `{"type":"doc","version":1,"content":[{"type":"paragraph","content":[{"type":"text","text":"${field()}"}]}]}`,
    },
  ],
  slack: (field) => [
    {
      ...attachment(field),
      username: field('Tocsin'),
      icon_emoji: field(':fire:'),
      icon_url: field(URL),
      message_text: field('<@U1>'),
      pretext: field('pretext'),
      fallback: field(),
      footer: field('footer'),
      callback_id: field('1'),
      actions: [
        { type: field('button'), text: field('Runbook'), url: field(URL), style: field('primary') },
        {
          type: 'button',
          text: 'Mute',
          name: field('mute'),
          value: field('1'),
          confirm: { text: field('Sure?') },
        },
      ],
    },
    { title: field(), text: field() },
  ],
  mattermost: (field) => [
    {
      ...mattermostAttachment(field),
      username: field('Tocsin'),
      icon_url: field(URL),
      icon_emoji: field('fire'),
      type: field('custom_alert'),
      props: { card: field('card') },
      priority: { priority: field('urgent'), persistent_notifications: true },
    },
    { text: field(), attachments: [mattermostAttachment(field)] },
  ],
  rocketchat: (field) => [
    {
      ...attachment(field),
      emoji: field(':fire:'),
      icon_url: field(URL),
      message_text: field('@alice'),
      actions: [{ text: field('Runbook'), url: field(URL), msg: field('msg') }],
    },
  ],
  discord: (field) => [
    { content: field('@here'), title: field(), message: field(), color: field('blue') },
  ],
  msteams: (field) => [{ title: field(), summary: field(), text: field() }],
  msteamsv2: (field) => [{ title: field(), text: field() }],
  webex: (field) => [{ message: field() }],
  telegram: (field) => [
    { message: `<b>${field()}</b>` },
    ...['Markdown', 'MarkdownV2', ''].map((parse_mode) => ({ parse_mode, message: field() })),
    { parse_mode: 'MarkdownV2', message: `*${field()}*` },
  ],
  pushover: (field) =>
    [false, true].map((html) => ({
      html,
      title: field(),
      message: field(),
      url: field(URL),
      url_title: field('Runbook'),
      device: field('phone'),
      sound: field('siren'),
      priority: field('1'),
    })),
  sns: (field) => [
    { subject: field(), message: field(), attributes: { [field('team')]: field('db') } },
  ],
  ntfy: (field) => [
    {
      title: field(),
      message: field(),
      priority: field('4'),
      tags: [field('db')],
      click_url: field(URL),
    },
  ],
  http: (field) => [{ message: field() }],
  wechat: (field) =>
    ['text', 'markdown'].map((message_type) => ({ message_type, message: field() })),
  wecom_robot: (field) => [
    { message: field(), mentioned_list: [field('alice')], mentioned_mobile_list: [field('138')] },
    { message_type: 'markdown', message: field() },
  ],
  dingtalk: (field) => [
    { message: field(), at_mobiles: [] },
    {
      message_type: 'markdown',
      title: field(),
      message: field(),
      at_mobiles: [field('138')],
      at_user_ids: [field('alice')],
    },
  ],
  feishu: (field) => [
    { message: field() },
    { message_type: 'interactive', title: field(), message: field(), color: field('red') },
  ],
};
