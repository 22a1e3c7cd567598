import { Injectable } from '@nestjs/common';
import { Clock } from '../../base/clock.ts';
import type { Commit, Reloadable } from '../../base/reloadable.ts';
import { CodedError } from '../../base/errors.ts';
import { Secret } from '../../base/secret.ts';
import { HttpClients } from '../../go/http-client/http-clients.ts';
import { Pairs } from '../../labels/pairs.ts';
import type { Notification, SendResult } from '../../notify/notifier.ts';
import type { HttpSender } from '../../go/http-client/http-sender.ts';
import type { SendFunction } from '../http/http-notifier.ts';
import { extendUrl } from '../../go/http-client/url-parts.ts';
import { AccessToken } from '../kinds/wechat/access-token.ts';
import { createWechatSend } from '../kinds/wechat/notifier.ts';
import { createWecomRobotSend } from '../kinds/wecom-robot/notifier.ts';
import { literally } from './literally.ts';
import type { RelayMessage } from './message.ts';
import type { RelayApplication, RelayConfig } from './schema.ts';

/** A placeholder: relayed messages have no group or alerts. */
const NO_GROUP: Notification = {
  kind: 'relay',
  receiver: '',
  groupKey: '',
  groupLabels: Pairs.empty,
  routeLabels: Pairs.empty,
  reason: 'unknown',
  alerts: [],
  nowMs: 0,
};

interface WithRelayConfig {
  readonly config: { readonly extensions: { readonly relay: RelayConfig | undefined } | undefined };
}

/** Forwards messages to WeCom users and groups. Retrying is up to the client, except after an expired access token. */
@Injectable()
export class Relay implements Reloadable<WithRelayConfig> {
  #config: RelayConfig | undefined;
  #sender: HttpSender | undefined;
  readonly #tokens = new Map<string, AccessToken>();

  constructor(
    private readonly http: HttpClients,
    private readonly clock: Clock,
  ) {}

  /** Whether the current configuration enables the relay. */
  get isOn(): boolean {
    return this.#config !== undefined;
  }

  prepare({ config }: WithRelayConfig): Commit {
    return () => this.replace(config.extensions?.relay);
  }

  /** Applies a reloaded configuration. */
  replace(config: RelayConfig | undefined): void {
    const previous = this.#sender;
    this.#config = config;
    // Created on first use, so that an unreadable certificate cannot abort a reload halfway.
    this.#sender = undefined;
    this.#tokens.clear();
    void previous?.close();
  }

  /** @throws CodedError `relay.message` if the message is invalid */
  async send(message: RelayMessage, signal: AbortSignal): Promise<SendResult> {
    const config = this.#config;
    if (config === undefined) throw new CodedError('relay.off', 'relay is not configured');
    this.#sender ??= this.http.create(config.http);
    const send =
      message.senderType === 'wechat'
        ? this.#toUsers(config, message)
        : this.#toGroup(config, message);
    return send(this.#sender, NO_GROUP, signal);
  }

  #toUsers(config: RelayConfig, { sender, people, text }: RelayMessage): SendFunction {
    const application = applicationOf(config, sender);
    if (people.length === 0)
      throw new CodedError(
        'relay.message',
        'missing username: expected the parameter or a basic authentication user',
      );
    const settings = {
      http: config.http,
      apiUrl: config.apiUrl,
      ...application,
      message: text,
      messageType: 'text',
      toUser: people.join('|'),
      toParty: '',
      toTag: '',
    } as const;
    const token = this.#tokenOf(application);
    return withTokenRenewal(createWechatSend(settings, this.#texts(), token), token);
  }

  #toGroup({ http, robotUrl }: RelayConfig, { sender, people, text }: RelayMessage) {
    const url = extendUrl(robotUrl.reveal(), '', { key: sender });
    const settings = {
      http,
      key: { value: undefined, file: undefined },
      webhookUrl: { value: new Secret(url), file: undefined },
      messageType: 'text',
      message: text,
      mentionedList: people,
      mentionedMobileList: [],
    } as const;
    return createWecomRobotSend(settings, this.#texts());
  }

  #texts() {
    return { clock: this.clock, readText: this.http.deps.readText, templating: literally };
  }

  #tokenOf({ name }: RelayApplication): AccessToken {
    const token = this.#tokens.get(name) ?? new AccessToken(this.clock);
    this.#tokens.set(name, token);
    return token;
  }
}

/** The first application is the default. */
function applicationOf({ applications }: RelayConfig, sender: string): RelayApplication {
  const application = applications.find(({ name }) => sender === '' || name === sender);
  if (application !== undefined) return application;
  throw new CodedError(
    'relay.message',
    sender === ''
      ? 'sender_type wechat requires an application in relay.applications'
      : `unknown application ${JSON.stringify(sender)}: expected a sender from relay.applications`,
  );
}

/** WeCom may invalidate a cached token early. `send` then drops it, so a second attempt fetches a new one. */
function withTokenRenewal(send: SendFunction, token: AccessToken): SendFunction {
  return async (sender, notification, signal) => {
    const cached = token.current;
    const result = await send(sender, notification, signal);
    const wasDropped = cached !== undefined && token.current !== cached;
    return result.kind === 'failed' && result.retry && wasDropped
      ? send(sender, notification, signal)
      : result;
  };
}
