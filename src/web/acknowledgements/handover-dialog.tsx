import { useState } from 'react';
import type { ReactElement } from 'react';
import type {
  AcknowledgedAlert,
  AcknowledgementsResponse,
  AcknowledgementView,
} from '../../contract/acknowledgements.ts';
import { serverNow } from '../base/now.ts';
import { randomId } from '../base/random-id.ts';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import { updateAcknowledgement, useAcknowledgements } from '../queries/acknowledgements.ts';
import { AuthorField, Durations, TextField, useAuthor } from '../ui/form/fields.tsx';
import { FormDialog } from '../ui/form/form.tsx';
import { EditQuestion, useEdit } from '../ui/form/use-edit.tsx';
import { useClockText } from '../ui/time.tsx';
import { presetsWith } from './durations.ts';

/** The names of an acknowledgement's alerts, or of `only` one. */
export function nameOfAcknowledgement(
  { page, by }: AcknowledgementView,
  only?: Pick<AcknowledgedAlert, 'labels'>,
): string {
  const names = new Set((only ? [only] : page).flatMap(({ labels }) => labels['alertname'] ?? []));
  return visibleText([...names].join(', ') || by);
}

/** Extends an acknowledgement or adds a note, with or without taking it over. */
export function HandoverDialog({ of }: { readonly of: AcknowledgementView }): ReactElement {
  const t = useT();
  const clock = useClockText();
  const by = useAuthor();
  const [openedAtMs] = useState(serverNow);
  const [key] = useState(randomId);
  const [comment, setComment] = useState('');
  const [forMs, setForMs] = useState<number>();
  const opened = { ...of, hasEnded: false };
  const select = ({ acknowledgements }: AcknowledgementsResponse): typeof opened => {
    const found = acknowledgements.find(({ id }) => id === of.id);
    return { ...(found ?? of), hasEnded: found === undefined };
  };
  const source = { query: useAcknowledgements('active'), select };
  const editor = useEdit({ opened, source, dependsOn: ['by', 'until'] });
  const { by: owner, until, firing } = editor.current;
  const name = nameOfAcknowledgement(of);
  const update = async (takeOver: boolean): Promise<string> => {
    await editor.save(() => updateAcknowledgement(of.id, { key, by, takeOver, comment, forMs }));
    return t('named', { text: t(takeOver ? 'handover.takenOver' : 'handover.saved'), name });
  };
  const ownerText = t('who.acknowledged', { who: visibleText(owner) });
  return (
    <FormDialog
      title={t('handover.title')}
      submitLabel={t('handover.save')}
      isDisabled={forMs === undefined && comment.trim() === ''}
      onSubmit={() => update(false)}
      other={
        by === owner ? undefined : { label: t('handover.takeOver'), onSubmit: () => update(true) }
      }
    >
      <EditQuestion of={editor} ended={t('handover.ended')}>
        {ownerText} ·{' '}
        {until === undefined
          ? t('acknowledge.untilResolved')
          : t('acknowledge.until', { at: clock(until) })}
      </EditQuestion>
      <p className="dialog-text">
        <strong className="block">{name}</strong>
        <span className="block">{ownerText}</span>
        <span className="soft">{t('handover.text', { n: firing })}</span>
      </p>
      {until !== undefined && (
        <>
          <span className="field-label">{t('handover.extend', { at: clock(until) })}</span>
          <Durations
            chosenMs={forMs}
            presetsMs={presetsWith(source.query.data?.forMs).filter(
              (ms) => ms === 0 || ms === forMs || openedAtMs + ms > Date.parse(until),
            )}
            onChoose={(ms) => setForMs(ms === forMs ? undefined : ms)}
          />
        </>
      )}
      <AuthorField label={t('handover.name')} />
      <TextField label={t('handover.note')} value={comment} hasInitialFocus onChange={setComment} />
    </FormDialog>
  );
}
