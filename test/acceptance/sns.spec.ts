import { expect, it } from '@jest/globals';
import { startServer as startMock } from '../../src/receivers/testing/test-server.ts';
import { postJson } from '../support/http.ts';
import { startServer, tocsinProgram } from '../support/servers.ts';

const ASSUMED_ROLE = `<AssumeRoleResponse><AssumeRoleResult><Credentials>
<AccessKeyId>ROLE</AccessKeyId><SecretAccessKey>secret</SecretAccessKey><SessionToken>token</SessionToken>
<Expiration>2199-01-01T00:00:00Z</Expiration></Credentials></AssumeRoleResult></AssumeRoleResponse>`;

it('loads the AWS SDK bundle and publishes with an assumed role', async () => {
  await using cleanup = new AsyncDisposableStack();
  const published = Promise.withResolvers<string | undefined>();
  const aws = await startMock({
    respond: ({ body, headers }, response) => {
      const isPublish = body.includes('Action=Publish');
      response.end(isPublish ? '' : ASSUMED_ROLE);
      if (isPublish) published.resolve(headers.authorization);
    },
  });
  cleanup.defer(() => aws.close());
  const server = await startServer({
    program: tocsinProgram(),
    config: `
route: { receiver: sns, group_wait: 0s }
receivers:
  - name: sns
    sns_configs:
      - topic_arn: arn:aws:sns:eu-west-1:123456789012:alerts
        sigv4: { region: eu-west-1, role_arn: 'arn:aws:iam::123456789012:role/alerts' }
`,
    env: { AWS_ENDPOINT_URL: aws.origin, AWS_ACCESS_KEY_ID: 'ENV', AWS_SECRET_ACCESS_KEY: 'key' },
  });
  cleanup.defer(() => server.stop());
  await postJson(`${server.url}/api/v2/alerts`, [{ labels: { alertname: 'DiskFull' } }]);
  expect(await published.promise).toContain('Credential=ROLE/');
});
