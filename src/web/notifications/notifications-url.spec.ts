import { describe, expect, it } from '@jest/globals';
import { parseHash } from '../base/hash-route.ts';
import {
  lastNight,
  notificationsHref,
  readNotificationsView,
  type NotificationsView,
} from './notifications-url.ts';

const read = (href: string): NotificationsView => readNotificationsView(parseHash(href).params);

describe('the notifications page URL', () => {
  it('holds the whole view', () => {
    const view: NotificationsView = {
      fromMs: Date.parse('2026-03-01T19:00:00Z'),
      toMs: Date.parse('2026-03-02T07:00:00Z'),
      matchers: [{ name: 'cluster', operator: '=~', value: 'eu "1", a|b' }],
      texts: ['磁盘 & more'],
      receiver: 'db pager',
      group: '0123456789abcdef',
      outcomes: ['failed', 'muted'],
    };
    expect(read(notificationsHref(view))).toEqual(view);
    expect(notificationsHref(read('#/notifications'))).toBe('#/notifications');
  });

  it('ignores invalid parameters', () => {
    expect(
      read('#/notifications?from=soon&to=2026-04-31T00:00:00Z&outcome=lost&filter={&receiver='),
    ).toEqual({ matchers: [], texts: [], outcomes: [] });
  });
});

it.each([
  ['and at 03:10 it is the current night', '2026-03-02T03:10:00Z'],
  ['in the morning', '2026-03-02T09:00:00Z'],
  ['in the evening', '2026-03-02T22:00:00Z'],
])('last night is from 20:00 to 08:00, %s', (_, now) => {
  expect(lastNight(Date.parse(now), 'utc')).toEqual({
    fromMs: Date.parse('2026-03-01T20:00:00Z'),
    toMs: Date.parse('2026-03-02T08:00:00Z'),
  });
});
