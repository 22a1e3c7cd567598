import { type ChatFormat, ESCAPED } from '../../../testing/chat-format.ts';
import {
  errcode,
  json,
  jsonObject,
  objectOf,
  posting,
  type Service,
  textOf,
} from '../../../testing/service.ts';
import type { ServiceSetup } from '../../../testing/service-setup.ts';

/**
 * A WeCom application. Source: "Sending application messages" and "Getting access_token" in its documentation: 2,048
 * bytes, two-hour tokens, and invalid recipients listed in the response.
 */
function wechat(): Service {
  return posting(({ url, body }, show) => {
    if (url.pathname.endsWith('/gettoken')) {
      return json(200, { errcode: 0, errmsg: 'ok', access_token: 'token', expires_in: 7200 });
    }
    if (url.searchParams.get('access_token') !== 'token')
      return errcode(40014, 'invalid access_token');
    const message = jsonObject(body);
    const people = textOf(message, 'touser').split('|');
    const unknown = people.filter((name) => name.startsWith('left-'));
    const type = textOf(message, 'msgtype');
    const content = textOf(objectOf(message, type), 'content');
    if (unknown.length === people.length) return errcode(81013, 'user & party & tag all invalid');
    if (content.trim() === '') return errcode(44004, 'empty content');
    if (Buffer.byteLength(content) > 2048) return errcode(40058, 'content exceed max length');
    show({ destination: people.join('|'), text: content });
    return json(200, { errcode: 0, errmsg: 'ok', invaliduser: unknown.join('|') });
  });
}

export const setups: readonly ServiceSetup[] = [
  {
    name: 'an application with one unknown user',
    item: { api_secret: 's', corp_id: 'c', agent_id: '1', to_user: 'a|left-b' },
    service: wechat,
  },
];

export const chatFormats: readonly ChatFormat[] = [
  { escaped: ESCAPED.tagged },
  { escaped: ESCAPED.basicMarkdown, settings: { message_type: 'markdown' } },
];
