import {
  bool,
  nonEmptyText,
  map,
  object,
  notMerged,
  secret,
  text,
  transform,
} from '../../../base/schema/schema.ts';
import { hasAny, kindSchema, type ResolvedConfig } from '../../kind-schema.ts';
import { sortedKeys } from '../../sorted-keys.ts';

export type SnsConfig = ResolvedConfig<typeof snsSchema>;

/** Signing settings. Unset values come from the environment and the AWS configuration files. */
export type SigV4Config = SnsConfig['sigv4'];

/** Source: the reference of `AssumeRole` in AWS STS. Alertmanager counts the lengths of tags in bytes. */
const SESSION_NAME = /^[\w+=,.@-]{2,64}$/;
const MAX_TAG_KEY_BYTES = 128;
const MAX_TAG_VALUE_BYTES = 256;

const sessionName = () =>
  transform(nonEmptyText(), (name, report) => {
    if (name !== undefined && !SESSION_NAME.test(name))
      report(
        `session_name must match ${SESSION_NAME.source} (2-64 alphanumeric and +=,.@- characters)`,
      );
    return name;
  });

const sessionTags = () =>
  transform(map(text()), (tags, report) => {
    for (const [key, value = ''] of Object.entries(tags ?? {})) {
      const quoted = JSON.stringify(key);
      if (key === '') report('tag key must not be empty');
      if (Buffer.byteLength(key) > MAX_TAG_KEY_BYTES)
        report(`tag key ${quoted} exceeds maximum length of ${MAX_TAG_KEY_BYTES}`);
      if (Buffer.byteLength(value) > MAX_TAG_VALUE_BYTES)
        report(`tag value for key ${quoted} exceeds maximum length of ${MAX_TAG_VALUE_BYTES}`);
    }
    return sortedKeys(tags);
  });

const sigv4 = () =>
  transform(
    object({
      region: text(),
      access_key: nonEmptyText(),
      secret_key: secret(),
      profile: text(),
      role_arn: nonEmptyText(),
      external_id: nonEmptyText(),
      session_name: sessionName(),
      tags: sessionTags(),
      use_fips_sts_endpoint: bool(),
      service_name: text(),
    }),
    (given, report) => {
      if ((given?.access_key === undefined) !== (given?.secret_key === undefined)) {
        report(
          'must provide a AWS SigV4 Access key and Secret Key if credentials are specified in the SigV4 config',
        );
      }
      for (const key of ['external_id', 'session_name', 'tags'] as const) {
        if (given?.[key] !== undefined && given.role_arn === undefined)
          report(`${key} can only be used with role_arn`);
      }
      return given;
    },
  );

export const snsSchema = kindSchema({
  sendResolved: true,
  shape: () => ({
    api_url: text(),
    sigv4: notMerged(sigv4()),
    topic_arn: nonEmptyText(),
    phone_number: nonEmptyText(),
    target_arn: nonEmptyText(),
    subject: text(),
    message: text(),
    attributes: map(text()),
    use_aws_http_client: bool(),
  }),
  defaults: {
    subject: '{{ template "sns.default.subject" . }}',
    message: '{{ template "sns.default.message" . }}',
  },
  check: (given, report) => {
    // Alertmanager's check accepts exactly one of the three, or all three.
    const count = ['target_arn', 'topic_arn', 'phone_number'].filter((key) => hasAny(given, key));
    if (count.length % 2 === 0) {
      report('must provide either a Target ARN, Topic ARN, or Phone Number for SNS config');
    }
  },
  print: (settings) => ({
    sigv4: settings.sigv4 ?? {},
    attributes: sortedKeys(settings.attributes),
  }),
  resolve: (values) => {
    const given = values.sigv4;
    const signing = {
      region: given?.region ?? '',
      accessKey: given?.access_key,
      secretKey: given?.secret_key,
      profile: given?.profile ?? '',
      roleArn: given?.role_arn,
      externalId: given?.external_id,
      sessionName: given?.session_name,
      tags: given?.tags,
    };
    // `use_aws_http_client` and the other keys of `sigv4` are only printed.
    return { ...values, sigv4: signing, useAwsHttpClient: undefined };
  },
});
