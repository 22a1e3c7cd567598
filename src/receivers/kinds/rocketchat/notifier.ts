import type { SendResult } from '../../../notify/notifier.ts';
import { attempt, unrecognizedResponse } from '../../http/attempt.ts';
import type { ReceiverDeps } from '../../deps.ts';
import { type BuildRequest, Corrector } from '../../http/corrector.ts';
import { readSecret } from '../../http/read-secret.ts';
import type { HttpResponse } from '../../../go/http-client/http-sender.ts';
import type { SendFunction } from '../../http/http-notifier.ts';
import { parsedObject, textAt, valueAt } from '../../../go/http-client/reply.ts';
import { extendUrl, withSlash } from '../../../go/http-client/url-parts.ts';
import { type RocketchatMessage, rocketchatPayload } from './payload.ts';
import type { RocketchatConfig } from './schema.ts';

export function createRocketchatSend(config: RocketchatConfig, deps: ReceiverDeps): SendFunction {
  const { readText, templating } = deps;
  const url = extendUrl(withSlash(config.apiUrl), 'api/v1/chat.postMessage');
  const corrector = new Corrector(templating);
  const build: BuildRequest<RocketchatMessage> = (texts, correct) =>
    rocketchatPayload(config, texts, correct);
  return async (sender, notification, signal) => {
    const token = await readSecret('token', config.token, config.tokenFile, readText);
    const id = await readSecret('token_id', config.tokenId, config.tokenIdFile, readText);
    const headers = {
      'content-type': 'application/json',
      'x-auth-token': token,
      'x-user-id': id,
    };
    const secrets = [token, id];
    return corrector.send(notification, build, ({ channel, body }) => {
      const prefix = `channel ${JSON.stringify(channel)}`;
      return attempt(sender, { url, body, signal, headers, prefix, secrets, interpret });
    });
  };
}

/** Errors can have status 200. */
function interpret({ body }: HttpResponse): SendResult {
  const reply = parsedObject(body);
  const isSuccess = valueAt(reply ?? {}, 'success');
  if (isSuccess === true) return { kind: 'sent' };
  if (reply === undefined || isSuccess === undefined)
    return unrecognizedResponse(body, { retry: reply === undefined });
  const message = `error response from Rocketchat: ${textAt(reply, 'error')}`;
  return { kind: 'failed', retry: false, reason: 'clientError', isContentRejected: true, message };
}
