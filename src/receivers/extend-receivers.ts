import type { OAuth2 } from '../go/http-client/config/schema.ts';
import type { ReceiverKind } from './kinds.ts';
import { withTokens } from './kinds/email/with-tokens.ts';
import type { ReceiverConfig } from './schema.ts';

interface ReceiverExtensions {
  readonly receivers: readonly ReceiverConfig[];
  readonly compact: boolean;
  readonly smtpOAuth2: OAuth2 | undefined;
}

/**
 * Applies the extensions file to the main file's receivers. The indices of added integrations continue after the main
 * file's integrations of the same type, because the notification log is keyed by index. `smtp_oauth2` applies to email
 * integrations of both files.
 */
export function extendReceivers(
  main: readonly ReceiverConfig[],
  { receivers, compact, smtpOAuth2 }: ReceiverExtensions,
): readonly ReceiverConfig[] {
  const added = new Map(receivers.map((receiver) => [receiver.name, receiver]));
  const all = main.map((receiver) =>
    extendReceiver({ ...(compact && { compact }), ...receiver }, added.get(receiver.name)),
  );
  return smtpOAuth2 === undefined ? all : withTokens(all, smtpOAuth2);
}

function extendReceiver(main: ReceiverConfig, added: ReceiverConfig | undefined): ReceiverConfig {
  if (added === undefined) return main;
  const countOf = (wanted: ReceiverKind): number =>
    main.integrations.filter(({ kind }) => kind === wanted).length;
  const reindexed = added.integrations.map((item) => ({
    ...item,
    index: countOf(item.kind) + item.index,
  }));
  const { digest, compact, buttons, muteAction, followUps, onCall, escalation } = added;
  const own = {
    ...(digest !== undefined && { digest }),
    ...(compact !== undefined && { compact }),
    ...(buttons !== undefined && { buttons }),
    ...(muteAction && { muteAction }),
    ...(followUps && { followUps }),
    ...(onCall && { onCall }),
    ...(escalation && { escalation }),
  };
  return { ...main, ...own, integrations: [...main.integrations, ...reindexed] };
}
