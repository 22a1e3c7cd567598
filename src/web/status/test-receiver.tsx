import { useState } from 'react';
import type { ReactElement } from 'react';
import { isUndeliveredCall, MAX_CALL_MS } from '../../contract/call-outcomes.ts';
import type { IntegrationHealthView, ReceiverTestResponse } from '../../contract/receivers.ts';
import { integrationName } from '../../contract/recipient-names.ts';
import { useNow } from '../base/now.ts';
import { randomId } from '../base/random-id.ts';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import { testReceiver, useCallStatus } from '../queries/server.ts';
import { Dialog, showDialog, useCloseDialog } from '../ui/dialog.tsx';
import { failureReason } from '../ui/failure-reason.ts';
import { useActionMutation, useErrorText } from '../ui/form/use-action.ts';
import { ChangedFiles } from './changed-files.tsx';

interface TestProps {
  readonly of: IntegrationHealthView;
}

/** Sends a test notification after a confirmation, because it can page someone. */
export function TestReceiverButton({ of }: TestProps): ReactElement {
  const t = useT();
  const title = t('receiverTest.title', {
    name: visibleText(`${of.receiver} ${integrationName(of)}`),
  });
  const open = (): void => showDialog(<TestDialog of={of} title={title} />);
  return (
    <button type="button" className="button button-small" aria-label={title} onClick={open}>
      {t('receiverTest.button')}
    </button>
  );
}

function TestDialog({ of, title }: TestProps & { readonly title: string }): ReactElement {
  const t = useT();
  const close = useCloseDialog();
  const textOf = useErrorText();
  const [id, setId] = useState(randomId);
  const [data, setData] = useState<ReceiverTestResponse>();
  const { mutate, isPending, error } = useActionMutation(() => setData(undefined));
  const send = async (): Promise<void> => {
    const response = await testReceiver(of, id);
    setData(response);
    if (!isSent(response)) setId(randomId());
  };
  return (
    <Dialog opened onClose={close} title={title}>
      <p className="dialog-text">{t('receiverTest.text')}</p>
      <div className="receiver-test-results" role="status">
        {data?.integrations.map((each) => (
          <Result key={`${each.kind}/${each.index}`} of={each} />
        ))}
        {error !== null && <p className="bad">{visibleText(textOf(error))}</p>}
      </div>
      <ChangedFiles of={data?.changedFiles} />
      <div className="actions actions-end">
        <button type="button" className="button" data-autofocus onClick={close}>
          {t('close')}
        </button>
        <button
          type="button"
          className="button button-primary"
          disabled={isPending || (data && isSent(data))}
          onClick={() => mutate(send)}
        >
          {t(isPending ? 'receiverTest.sending' : 'receiverTest.send')}
        </button>
      </div>
    </Dialog>
  );
}

const isSent = ({ integrations }: ReceiverTestResponse): boolean =>
  integrations.every(({ status }) => status === 'sent');

function Result({
  of,
}: {
  readonly of: ReceiverTestResponse['integrations'][number];
}): ReactElement {
  const t = useT();
  const { kind, index, status, message, callId } = of;
  return (
    <p className={status === 'failed' ? 'bad' : undefined}>
      <span className="mono">
        {kind}[{index}]
      </span>{' '}
      <strong>{t(`outcome.${status}`)}</strong>
      {message !== '' && `: ${visibleText(failureReason(message))}`}
      {callId !== undefined && <CallResult key={callId} id={callId} />}
    </p>
  );
}

function CallResult({ id }: { readonly id: string }): ReactElement {
  const t = useT();
  const nowMs = useNow();
  const [placedAtMs] = useState(nowMs);
  const { outcome = 'queued' } = useCallStatus(id).data ?? {};
  if (outcome !== 'queued')
    return (
      <span className={isUndeliveredCall(outcome) ? 'block bad' : 'block'}>
        {t(outcome === 'answered' ? 'receiverTest.answered' : `call.${outcome}`)}
      </span>
    );
  if (nowMs - placedAtMs < MAX_CALL_MS)
    return <span className="block soft">{t('receiverTest.awaitingOutcome')}</span>;
  return (
    <span className="block bad">
      {t('receiverTest.noOutcome')} {t('health.unreportedCause')}
    </span>
  );
}
