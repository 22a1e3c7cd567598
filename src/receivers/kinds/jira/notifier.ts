import type { NotificationWarning } from '../../../contract/history.ts';
import type { ReceiverData, SendResult } from '../../../notify/notifier.ts';
import { attempt, type Attempt } from '../../http/attempt.ts';
import type { ReceiverDeps } from '../../deps.ts';
import type { HttpSender } from '../../../go/http-client/http-sender.ts';
import { type BuildRequest, Corrector } from '../../http/corrector.ts';
import type { SendFunction } from '../../http/http-notifier.ts';
import {
  objectAt,
  objectsAt,
  parsedObject,
  type Reply,
  textAt,
} from '../../../go/http-client/reply.ts';
import { finalFailure } from '../../http/retry.ts';
import { withWarnings } from '../../http/with-warnings.ts';
import { statusOf } from '../../payload/status.ts';
import { goJson } from '../../../base/encoding/go-json.ts';
import { apiUrl, searchBody, searchUrl } from './api.ts';
import { groupLabel, issueBody, type JiraIssue, jiraIssue } from './payload.ts';
import type { JiraConfig } from './schema.ts';

const HEADERS = { 'content-type': 'application/json', 'accept-language': 'en' };

/** Notification log key for the ID of the issue created for the group. */
const ISSUE_ID_KEY = 'jiraIssueId';

interface FoundIssue {
  readonly key: string;
  /** Undefined if the response has no status. */
  readonly isDone: boolean | undefined;
}

/** Either the input for the next step or the final result. */
type Step<T> =
  | { readonly kind: 'done'; readonly value: T }
  | { readonly kind: 'failed'; readonly result: SendResult };

interface Request extends Pick<Attempt, 'url' | 'method' | 'body' | 'needsFullBody'> {
  /** The body has the issue's fields. A correction changes no other request. */
  readonly hasFields?: true;
}

/**
 * Finds the group's issue, and creates or updates it. A workflow may forbid edits of closed issues, so an issue is reopened
 * before the update and resolved after it.
 */
export function createJiraSend(config: JiraConfig, deps: ReceiverDeps): SendFunction {
  const corrector = new Corrector(deps.templating);
  return async (sender, notification, signal) => {
    const isFiring = statusOf(notification) === 'firing';
    const client = new JiraClient(config, sender, signal);
    const findAndReopen = async (project: string): Promise<Step<FoundIssue | undefined>> => {
      const createdId = notification.receiverData?.get(ISSUE_ID_KEY);
      const search = {
        project,
        label: groupLabel(notification),
        isFiring,
        createdId: typeof createdId === 'string' ? createdId : undefined,
      };
      const found = await client.find(searchBody(config, search));
      if (found.kind === 'failed' || found.value === undefined || !isFiring) return found;
      const result = await client.applyTransition(found.value, isFiring);
      return result.kind === 'failed' ? { kind: 'failed', result } : found;
    };
    const build: BuildRequest<JiraIssue> = (texts, correct) =>
      jiraIssue(config, notification, texts, { readYaml: deps.readYaml, correct });
    // Kept for a corrected request, because a second search may still report the reopened issue as closed.
    let found: Step<FoundIssue | undefined> | undefined;
    const result = await corrector.send(notification, build, async (issue) => {
      found ??= await findAndReopen(issue.project);
      if (found.kind === 'failed') return found.result;
      const existing = found.value;
      if (existing === undefined)
        return isFiring
          ? client.create(issueBody(issue.created), notification.receiverData)
          : { kind: 'sent' };
      const updated = await client.update(existing.key, issueBody(issue.updated));
      if (updated.kind === 'failed' || isFiring) return updated;
      return client.applyTransition(existing, isFiring);
    });
    return withWarnings(result, client.warnings);
  };
}

class JiraClient {
  /** The warnings of all its requests. */
  readonly warnings: NotificationWarning[] = [];
  readonly #config: JiraConfig;
  readonly #sender: HttpSender;
  readonly #signal: AbortSignal;

  constructor(config: JiraConfig, sender: HttpSender, signal: AbortSignal) {
    this.#config = config;
    this.#sender = sender;
    this.#signal = signal;
  }

  async find(body: string): Promise<Step<FoundIssue | undefined>> {
    const url = searchUrl(this.#config);
    const reply = await this.#requestJson('failed to look up existing issues', { url, body });
    if (reply.kind === 'failed') return reply;
    const [first] = objectsAt(reply.value, 'issues');
    if (first === undefined) return { kind: 'done', value: undefined };
    const status = objectAt(objectAt(first, 'fields') ?? {}, 'status');
    const category = status === undefined ? undefined : objectAt(status, 'statusCategory');
    const isDone = status === undefined ? undefined : textAt(category ?? {}, 'key') === 'done';
    return { kind: 'done', value: { key: textAt(first, 'key'), isDone } };
  }

  /** Adds the new issue's ID to `data`. */
  async create(body: string, data: ReceiverData = new Map()): Promise<SendResult> {
    let id = '';
    const request = { url: apiUrl(this.#config, 'issue'), body, hasFields: true } as const;
    const result = await this.#send('failed to create the issue', request, (response) => {
      id = textAt(parsedObject(response.body) ?? {}, 'id');
      return { kind: 'sent' };
    });
    if (result.kind === 'failed' || !/^\d+$/.test(id)) return result;
    return { ...result, receiverData: new Map([...data, [ISSUE_ID_KEY, id]]) };
  }

  update(key: string, body: string): Promise<SendResult> {
    const url = apiUrl(this.#config, `issue/${key}`);
    return this.#send('failed to update the issue', { url, body, method: 'PUT', hasFields: true });
  }

  /** Reopens the issue of a firing group or resolves that of a resolved group, if configured and needed. */
  async applyTransition({ key, isDone }: FoundIssue, isFiring: boolean): Promise<SendResult> {
    const { reopenTransition, resolveTransition } = this.#config;
    const name = isFiring ? reopenTransition : resolveTransition;
    if (key === '' || isDone !== isFiring || name === '') return { kind: 'sent' };
    const url = apiUrl(this.#config, `issue/${key}/transitions`);
    const what = 'failed to transition the issue';
    const reply = await this.#requestJson(what, { url, method: 'GET', body: '' });
    if (reply.kind === 'failed') return reply.result;
    const transition = objectsAt(reply.value, 'transitions').find(
      (each) => textAt(each, 'name') === name,
    );
    if (transition === undefined) {
      return finalFailure(`can't find transition ${name} for issue ${key}`);
    }
    const id = textAt(transition, 'id') || undefined;
    return this.#send(what, { url, body: `${goJson({ transition: { id } })}\n` });
  }

  /** Sends a request that returns a JSON object. */
  async #requestJson(what: string, request: Request): Promise<Step<Reply>> {
    let value: Reply = {};
    const result = await this.#send(what, { ...request, needsFullBody: true }, ({ body }) => {
      const reply = parsedObject(body);
      if (reply === undefined) return finalFailure('invalid response: expected a JSON object');
      value = reply;
      return { kind: 'sent' };
    });
    return result.kind === 'failed' ? { kind: 'failed', result } : { kind: 'done', value };
  }

  async #send(
    what: string,
    { hasFields, ...request }: Request,
    interpret: Attempt['interpret'] = () => ({ kind: 'sent' }),
  ): Promise<SendResult> {
    const result = await attempt(this.#sender, {
      ...request,
      headers: HEADERS,
      signal: this.#signal,
      interpret,
    });
    if (result.kind === 'failed') {
      const { isContentRejected, ...failure } = {
        ...result,
        message: `${what}: ${result.message}`,
      };
      return hasFields && isContentRejected ? { ...failure, isContentRejected } : failure;
    }
    this.warnings.push(...(result.warnings ?? []));
    return result;
  }
}
