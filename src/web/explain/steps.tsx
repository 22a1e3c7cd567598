import type { ReactElement } from 'react';
import type { ExplainResponse, RouteStep } from '../../contract/explain.ts';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import { StepMark } from '../routes/route-tree.tsx';
import { MutedBy } from '../timeline/muted-by.tsx';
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
          className="step"
          style={{ marginLeft: 14 * Math.min(step.depth, 6) }}
        >
          <Step step={step} />
        </li>
      ))}
    </ol>
  );
}

function Step({ step }: { readonly step: RouteStep }): ReactElement {
  const t = useT();
  return (
    <>
      <StepMark step={step} />
      <div>
        <div>
          <strong>{step.depth === 0 ? t('step.root') : visibleText(step.receiver)}</strong>{' '}
          {t(`step.${step.result}`)}
          {step.file !== undefined && <span className="soft mono"> {visibleText(step.file)}</span>}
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
  if (response.muted.length === 0)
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
          <MutedBy of={mute} isStandalone maxNames={Infinity} />
        </p>
      ))}
    </>
  );
}
