import {
  charactersIn,
  plain,
  posting,
  type Service,
  type ServiceResponse,
} from '../../../testing/service.ts';
import type { ServiceSetup } from '../../../testing/service-setup.ts';

/**
 * Amazon SNS topics. Source: the `Publish` API reference and quotas: 262,144 bytes including attribute names, types and
 * values; subjects under 100 characters without control characters; no empty message or attributes; attribute names of letters, digits, `_`, `-` and `.`. FIFO topics accept but drop a
 * message whose deduplication ID was seen within five minutes.
 */
function sns(nowMs: () => number): Service {
  const seen = new Map<string, number>();
  const errorResponse = (message: string): ServiceResponse =>
    plain(
      400,
      `<ErrorResponse><Error><Code>InvalidParameter</Code><Message>${message}</Message></Error></ErrorResponse>`,
    );
  return posting(({ body }, show) => {
    const form = new URLSearchParams(body);
    const get = (name: string): string => form.get(name) ?? '';
    const attributes = [...form].filter(([name]) => name.startsWith('MessageAttributes.'));
    if (attributes.some(([, value]) => value === ''))
      return errorResponse('message attribute value must not be empty');
    if (attributes.some(([name, value]) => name.endsWith('.Name') && /[^\w.-]/.test(value)))
      return errorResponse('Invalid non-alphanumeric character in the message attribute name');
    if (get('Message') === '') return errorResponse('Invalid parameter: Empty message');
    const subject = form.get('Subject');
    if (
      subject !== null &&
      (subject === '' || charactersIn(subject) >= 100 || /\p{Cc}/u.test(subject))
    ) {
      return errorResponse('Subject');
    }
    const size = [get('Message'), ...attributes.map(([, value]) => value)].join('');
    if (Buffer.byteLength(size) > 262_144) return errorResponse('Message too long');
    if (get('TopicArn').endsWith('.fifo')) {
      const id = get('MessageDeduplicationId');
      const last = seen.get(id) ?? -Infinity;
      if (id === '' || get('MessageGroupId') === '') return errorResponse('MessageGroupId');
      if (nowMs() - last < 300_000) return plain(200, '<PublishResponse/>');
      seen.set(id, nowMs());
    }
    show({ destination: get('TopicArn'), text: `${subject ?? ''}\n${get('Message')}` });
    return plain(
      200,
      '<PublishResponse><PublishResult><MessageId>1</MessageId></PublishResult></PublishResponse>',
    );
  });
}

export const setups: readonly ServiceSetup[] = [
  {
    name: 'a FIFO topic',
    item: {
      topic_arn: 'arn:aws:sns:eu-central-1:1:alerts.fifo',
      sigv4: { region: 'eu-central-1', access_key: 'a', secret_key: 's' },
      attributes: { team: '{{ .CommonLabels.nobody }}', severity: 'x' },
    },
    service: sns,
  },
];
