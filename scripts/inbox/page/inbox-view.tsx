import { useQuery } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { formatTime } from '../message-text.ts';
import type { MessageSummary } from '../message.ts';
import { request, usePolling } from './shell.tsx';
import './inbox-view.css';

interface Tab {
  readonly name: string;
  readonly count: number;
  readonly content: ReactNode;
}

interface InboxProps {
  /** Defaults to Emails, or to Webhooks while only those have arrived. */
  readonly initialTab?: string;
  readonly extraTabs?: readonly Tab[];
}

export function InboxView({ initialTab, extraTabs = [] }: InboxProps): ReactNode {
  const { data = [], isError } = usePolling<MessageSummary[]>('/messages');
  const [selectedName, select] = useState(initialTab);
  const tabOf = (name: string, kind: MessageSummary['kind']): Tab => {
    const messages = data.filter((message) => message.kind === kind).reverse();
    const content = <Messages key={kind} kind={kind} messages={messages} />;
    return { name, count: messages.length, content };
  };
  const tabs = [tabOf('Emails', 'email'), tabOf('Webhooks', 'webhook'), ...extraTabs];
  const hasOnlyWebhooks = data.length > 0 && data.every(({ kind }) => kind === 'webhook');
  const current = selectedName ?? (hasOnlyWebhooks ? 'Webhooks' : 'Emails');
  return (
    <section className="card inbox" id="inbox" aria-label="Inbox">
      <div className="inbox-tabs">
        {tabs.map(({ name, count }) => (
          <button key={name} aria-pressed={name === current} onClick={() => select(name)}>
            {name} <span className="pill">{count}</span>
          </button>
        ))}
      </div>
      {isError && (
        <p className="error" role="alert">
          Inbox unreachable. Check that it is still running in your terminal.
        </p>
      )}
      {tabs.find(({ name }) => name === current)?.content}
    </section>
  );
}

interface MessagesProps {
  readonly kind: MessageSummary['kind'];
  /** Newest first. */
  readonly messages: readonly MessageSummary[];
}

/** Shows the newest message, unless the user has selected an older one. */
function Messages({ kind, messages }: MessagesProps): ReactNode {
  const [selectedId, select] = useState<string>();
  const current = messages.find(({ id }) => id === selectedId) ?? messages[0];
  if (current === undefined) return <p className="placeholder">Waiting for the first {kind}…</p>;
  return (
    <>
      <ul className="messages">
        {messages.map(({ id, title, to, sender, receivedAtMs }, index) => (
          <li key={id}>
            <button
              aria-current={id === current.id}
              onClick={() => select(index === 0 ? undefined : id)}
            >
              <b title={title}>{title}</b>
              <span className="secondary">to {to}</span>
              <Receipt sender={sender} receivedAtMs={receivedAtMs} />
            </button>
          </li>
        ))}
      </ul>
      {current.format === 'html' ? (
        <iframe
          key={current.id}
          className="message-body"
          title={`Email: ${current.title}`}
          src={`/messages/${current.id}`}
          sandbox="allow-popups allow-popups-to-escape-sandbox"
        />
      ) : (
        <TextBody key={current.id} path={`/messages/${current.id}`} />
      )}
    </>
  );
}

export function Receipt({
  sender,
  receivedAtMs,
}: Pick<MessageSummary, 'sender' | 'receivedAtMs'>): ReactNode {
  return (
    <span className="receipt">
      {sender !== undefined && (
        <span className="pill" data-sender={sender}>
          from {sender}
        </span>
      )}
      <time className="secondary">{formatTime(receivedAtMs)}</time>
    </span>
  );
}

function TextBody({ path }: { readonly path: string }): ReactNode {
  const { data, error } = useQuery({ queryKey: [path], queryFn: () => request(path) });
  return (
    <pre className="message-body" tabIndex={0}>
      {data ?? error?.message}
    </pre>
  );
}
