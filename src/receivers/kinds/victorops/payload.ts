import { goJson } from '../../../base/encoding/go-json.ts';
import type { Notification } from '../../../notify/notifier.ts';
import { withinCharacters } from '../../payload/fits.ts';
import { groupKeyHash } from '../../payload/group-key-hash.ts';
import { plainTitle } from '../../payload/plain-title.ts';
import { statusOf } from '../../payload/status.ts';
import { unlessEssential } from '../../payload/unless-empty.ts';
import type { Texts } from '../../templating.ts';
import type { VictoropsConfig } from './schema.ts';

/** In characters. Source: the VictorOps glossary of incident fields. */
const MESSAGE_LIMIT = 20_480;
const FIRING_TYPES = ['INFO', 'WARNING', 'CRITICAL'];

/** Builds the request body. An unknown message type becomes CRITICAL. */
export function victoropsEvent(
  config: VictoropsConfig,
  notification: Notification,
  texts: Texts,
): string {
  const isFiring = statusOf(notification) === 'firing';
  const wanted = texts.detail(config.messageType, 'CRITICAL');
  const firingType = FIRING_TYPES.includes(wanted) ? wanted : 'CRITICAL';
  const event = new Map([
    ['message_type', isFiring ? firingType : 'RECOVERY'],
    ['entity_id', groupKeyHash(notification)],
    ['entity_display_name', texts.detail(config.entityDisplayName, plainTitle(notification))],
    ['state_message', texts.message(config.stateMessage, withinCharacters(MESSAGE_LIMIT))],
    ['monitoring_tool', texts.detail(config.monitoringTool, 'Alertmanager')],
  ]);
  for (const [name, value] of Object.entries(unlessEssential(texts, config.customFields) ?? {})) {
    event.set(name, texts.detail(value));
  }
  return `${goJson(event)}\n`;
}
