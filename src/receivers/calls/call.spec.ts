import { describe, expect, it } from '@jest/globals';
import { Pairs } from '../../labels/pairs.ts';
import type { FlushedAlert, Notification } from '../../notify/notifier.ts';
import { aFlushedAlert, aNotification } from '../testing/notifications.ts';
import { type CallData, callDataOf } from './call.ts';

const URL = 'https://alerts.example/ack/0';

function callOf(changes: Partial<Notification>, maxLength = 300, acceptsKeyPress = true): CallData {
  const links = { urlOf: () => URL, isAcknowledged: () => false };
  return callDataOf(
    aNotification(changes),
    { maxLength, acceptsKeyPress },
    { language: 'en', links },
  );
}

function firing(alertname: string, summary = '', severity = 'critical'): FlushedAlert {
  const { alert, status } = aFlushedAlert('firing', { alertname, severity });
  return { status, alert: { ...alert, annotations: Pairs.of({ summary }) } };
}

const paging = (...people: string[]): Partial<Notification> => ({
  person: 'carol',
  responders: { paged: () => people, onCall: () => [] },
});

describe('the text of a call', () => {
  it.each([
    ['KubeAPIDown', '', 'Kube API Down.'],
    ['disk_full', 'Only `5%`\nis **free** https://wiki.example/a?b', 'disk full. Only 5% is free.'],
    ['High5xxRate', 'Errors!', 'High5xx Rate. Errors!'],
    ['', 'a\u0000b', 'unnamed. a b.'],
  ])('makes %j and %j speakable', (name, summary, expected) => {
    const { Speech } = callOf({ alerts: [firing(name, summary)] });
    expect(Speech).toBe(`Critical alert: ${expected} Press 1 to acknowledge.`);
  });

  it('describes the most severe alert, and names the other people who were paged', () => {
    const alerts = [firing('Slow', '', 'warning'), firing('Down'), aFlushedAlert('resolved')];
    expect(callOf({ alerts, ...paging('alice', 'carol', 'bob') }).Speech).toBe(
      'Critical alert: Down. 1 more alert is firing. alice and bob were paged and have not acknowledged. Press 1 to acknowledge.',
    );
  });

  it.each(['12345 ', '磁盘', '😀', '& '])('shortens a long summary of %j first', (word) => {
    const changes = { alerts: [firing('Down', word.repeat(5000))], ...paging('alice') };
    const { Speech } = callOf(changes, 160);
    expect(Array.from(Speech).length).toBeLessThanOrEqual(160);
    expect(Speech).toMatch(
      /(12345|磁|盘|😀|&)\. alice was paged and has not acknowledged\. Press 1 to acknowledge\.$/u,
    );
    expect(callOf(changes, 100_000).TwiML.length).toBeLessThan(4000);
  });

  it('keeps the prompt if the names alone are too long', () => {
    const names = ['a', 'b', 'c'].map((letter) => letter.repeat(200));
    const { Speech } = callOf({ alerts: [firing('Down')], ...paging(...names) }, 160);
    expect(Speech).toBe('Critical alert: Down. Press 1 to acknowledge.');
  });

  it('asks for no key in a resolution, or if the request has no answer URL', () => {
    expect(callOf({ alerts: [aFlushedAlert('resolved')] })).toMatchObject({
      Speech: 'Resolved: Down. a: it is down.',
      AnswerURL: '',
    });
    expect(callOf({ alerts: [firing('Down')] }, 300, false)).toMatchObject({
      Speech: 'Critical alert: Down.',
      AnswerURL: '',
    });
  });
});
