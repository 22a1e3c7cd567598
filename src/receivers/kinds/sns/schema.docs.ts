import { template, type SectionDocs } from '../../../base/schema/key-docs.ts';
import { integrationDocs } from '../../integration.docs.ts';
import { snsSchema } from './schema.ts';

const sigv4Docs: SectionDocs = {
  keys: {
    region: 'AWS region.',
    access_key: 'Access key ID. Requires `secret_key`.',
    secret_key: 'Secret access key. Requires `access_key`.',
    profile: 'Profile in the AWS configuration files.',
    role_arn: 'Role to assume.',
    external_id: 'External ID for assuming the role. Requires `role_arn`.',
    session_name: {
      text: 'Name of the role session, as shown in CloudTrail. Requires `role_arn`.',
      defaultText: '`tocsin-` and a timestamp',
    },
    tags: 'Tags of the role session. Requires `role_arn` and the `sts:TagSession` permission.',
    use_fips_sts_endpoint: 'Has no effect. Accepted for compatibility with Alertmanager.',
    service_name: 'Has no effect. Accepted for compatibility with Alertmanager.',
  },
};

export const docs = integrationDocs(
  snsSchema,
  'Publishes to Amazon SNS. Set one of `topic_arn`, `phone_number` and `target_arn`.',
  {
    topic_arn: template('Topic to publish to.'),
    phone_number: template('Phone number to send an SMS to, in E.164 format.'),
    target_arn: template('Mobile platform endpoint to publish to.'),
    subject: template('Subject, for email subscriptions.'),
    message: template('Message text.'),
    attributes: template('Message attributes.'),
    api_url: { text: 'SNS endpoint.', defaultText: 'the regional endpoint' },
    sigv4: {
      text: 'Credentials for request signing. Unset values come from the environment and the AWS configuration files.',
      section: sigv4Docs,
    },
    use_aws_http_client: 'Has no effect. Accepted for compatibility with Alertmanager.',
  },
);
