import { expect, it } from '@jest/globals';
import { formatMessage, type GeneratedMessage } from './generated-message.ts';
import { EMAIL_HTML, PLAIN_TEXT } from './markup.ts';

const URL = 'http://tocsin.example';
const MESSAGE: GeneratedMessage = {
  heading: 'You are on call for <ops>',
  tone: 'info',
  sections: [['DiskFull: acknowledged by <b>ann', '', 'Paged: ann'], ['… and 2 more']],
  links: [{ text: 'Take over', url: `${URL}/ack/"x"?a=1&b=2` }],
};

it('lays an email out like an alert email, with a row per section and escaped text', () => {
  const html = formatMessage(MESSAGE, EMAIL_HTML, URL);
  expect(html).toContain('@media (prefers-color-scheme: dark)');
  expect(html).toContain('>You are on call for &lt;ops&gt;</div>');
  expect(html).toContain(`<a class="button" href="${URL}/ack/%22x%22?a=1&amp;b=2"`);
  expect(html).toContain('<strong>DiskFull: acknowledged by &lt;b&gt;ann</strong>');
  expect(html).toContain('<tr><td class="rule"><div>… and 2 more</div></td></tr>');
  expect(html).not.toMatch(/<ops>|<b>|<div><\/div>/);
});

it('omits the card of an email without sections', () => {
  expect(formatMessage({ ...MESSAGE, sections: [] }, EMAIL_HTML, URL)).not.toContain('class="card');
});

it('writes lines for other services', () => {
  expect(formatMessage({ ...MESSAGE, links: [] }, PLAIN_TEXT, URL).split('\n')).toEqual([
    'You are on call for <ops>',
    'DiskFull: acknowledged by <b>ann',
    'Paged: ann',
    '… and 2 more',
  ]);
});
