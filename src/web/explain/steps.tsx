import type { ReactElement } from 'react';
import type { ExplainResponse, RouteStep } from '../../contract/explain.ts';
import type { MuteView } from '../../contract/common.ts';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import { Icon } from '../ui/icons.tsx';

/** With more non-matching routes than this, they are collapsed. */
const COLLAPSE_THRESHOLD = 4;

/** The steps of route evaluation, in order. */
export function Steps({ response }: { readonly response: ExplainResponse }): ReactElement {
  const t = useT();
  const unmatched = response.steps.filter(({ result }) => result === 'refused');
  if (unmatched.length <= COLLAPSE_THRESHOLD) return <StepList of={response.steps} />;
  return (
    <div>
      <StepList of={response.steps.filter(({ result }) => result !== 'refused')} />
      <details className="refused">
        <summary>{t('explain.refused', { n: unmatched.length })}</summary>
        <StepList of={unmatched} />
      </details>
    </div>
  );
}

function StepList({ of }: { readonly of: readonly RouteStep[] }): ReactElement {
  return (
    <ol className="steps">
      {of.map((step) => (
        <li
          key={step.routeId}
          className={`step step-${step.result.replace(' ', '-')} depth-${Math.min(step.depth, 6)}`}
        >
          <Step step={step} />
        </li>
      ))}
    </ol>
  );
}

function Step({ step }: { readonly step: RouteStep }): ReactElement {
  const t = useT();
  const icon = step.result === 'refused' ? 'close' : step.result === 'taken' ? 'check' : 'down';
  return (
    <>
      <span className={`mark mark-${step.result.replace(' ', '-')}`}>
        <Icon name={icon} size={13} />
      </span>
      <div>
        <div>
          <strong>{step.depth === 0 ? t('step.root') : visibleText(step.receiver)}</strong>{' '}
          {t(`step.${step.result}`)}
        </div>
        {step.matchers.map((matcher) => (
          <div key={matcher.text} className="step-matcher">
            <code className={`matcher matcher-${matcher.matched ? 'yes' : 'no'}`}>
              {visibleText(matcher.text)}
            </code>{' '}
            <span className="soft">
              {t(matcher.matched ? 'step.matches' : 'step.matchesNot')}{' '}
              {matcher.labelValue === ''
                ? t('step.absent', { name: visibleText(matcher.name) })
                : `${visibleText(matcher.name)}="${visibleText(matcher.labelValue)}"`}
            </span>
          </div>
        ))}
        {step.because !== 'root' && step.because !== 'refused' && (
          <div className="soft">{t(`step.because.${step.because}`)}</div>
        )}
      </div>
    </>
  );
}

/** The silences and inhibitions that currently apply, except those that `Inhibition` shows. */
export function MutedNow({ response }: { readonly response: ExplainResponse }): ReactElement {
  const t = useT();
  const mutes = response.muted.filter(
    ({ by }) => by !== 'inhibition' || response.inhibition === undefined,
  );
  if (response.muted.length === 0 && response.inhibition === undefined)
    return (
      <p className="muted-now">
        <Icon name="bell" size={14} /> {t('explain.notMuted')}
      </p>
    );
  return (
    <>
      {mutes.map((mute) => (
        <p key={mute.by} className="muted-now">
          <Icon name={mute.by === 'silence' ? 'bell-off' : 'shield'} size={14} />
          {t(`mute.${mute.by}`)} <MuteIds mute={mute} />
        </p>
      ))}
    </>
  );
}

/** The IDs of what mutes an alert; silences and inhibiting alerts are links. */
export function MuteIds({ mute }: { readonly mute: MuteView }): ReactElement {
  const hrefOf = (id: string): string | undefined => {
    if (mute.by === 'silence') return `#/silences/${encodeURIComponent(id)}`;
    return mute.by === 'inhibition' ? `#/explain?fingerprint=${encodeURIComponent(id)}` : undefined;
  };
  return (
    <>
      {mute.ids.map((id, index) => {
        const href = hrefOf(id);
        return (
          <span key={id}>
            {index > 0 && ', '}
            {href === undefined ? (
              <code>{visibleText(id)}</code>
            ) : (
              <a href={href} className="mono">
                {visibleText(id)}
              </a>
            )}
          </span>
        );
      })}
      {mute.count > mute.ids.length && ` +${mute.count - mute.ids.length}`}
    </>
  );
}
