import { expect, it } from '@jest/globals';
import { Secret } from '../../../base/secret.ts';
import { configOf } from '../../testing/configs.ts';
import { aNotification } from '../../testing/notifications.ts';
import { realTemplating } from '../../testing/templating.ts';
import { pushoverMessage } from './payload.ts';
import { pushoverSchema } from './schema.ts';

it.each([
  ['{{ if eq .CommonLabels.severity "critical" }}2{{ end }}', '0'],
  [' -1\n', '-1'],
  ['high', '2'],
])('the priority %j is sent as %s', (priority, sent) => {
  const config = configOf(pushoverSchema, {
    token: new Secret('t'),
    user_key: new Secret('u'),
    priority,
  });
  const notification = aNotification();
  const { form } = realTemplating().render(notification, (texts) =>
    pushoverMessage(config, notification, texts, { token: 't', userKey: 'u' }),
  );
  expect(new URLSearchParams(form).get('priority')).toBe(sent);
});
