import { useMutation } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { request } from '../../inbox/page/shell.tsx';
import type { Snippet, StepState } from '../state.ts';

const MARKS: Partial<Record<StepState['status'], string>> = { passed: '✓', failed: '!' };

export function TourView({ steps }: { readonly steps: readonly StepState[] }): ReactNode {
  const current =
    steps.find(({ status }) => status === 'running') ??
    steps.find(({ canRun }) => canRun) ??
    steps.at(-1);
  return (
    <section className="card tour" aria-label="Tour">
      <ol>
        {steps.map((step, index) => (
          <StepView key={step.title} step={step} index={index} isCurrent={step === current} />
        ))}
      </ol>
      <a className="inbox-link" href="#inbox">
        Go to the inbox ↓
      </a>
    </section>
  );
}

interface StepProps {
  readonly step: StepState;
  readonly index: number;
  readonly isCurrent: boolean;
}

/** Expanded while it is the current step, unless the user toggles it. Its result always stays visible. */
function StepView({ step, index, isCurrent }: StepProps): ReactNode {
  const [choice, setChoice] = useState<boolean>();
  const isExpanded = choice ?? isCurrent;
  const run = useMutation({ mutationFn: () => request(`/demo/steps/${index}`, 'POST') });
  const isRunning = run.isPending || step.status === 'running';
  const error = step.error ?? run.error?.message;
  return (
    <li className="step" data-status={step.status} aria-current={isCurrent && 'step'}>
      <span className="step-mark" role="img" aria-label={step.status}>
        {MARKS[step.status] ?? index + 1}
      </span>
      <h2>
        <button aria-expanded={isExpanded} onClick={() => setChoice(!isExpanded)}>
          {step.title}
        </button>
      </h2>
      {isExpanded && <p>{step.description}</p>}
      {(step.canRun || isRunning) && (
        <button className="action" disabled={isRunning} onClick={() => run.mutate()}>
          {isRunning ? 'Watching the inbox…' : step.button}
        </button>
      )}
      <div className="observations" role="status">
        {step.observations.map((observation, line) => (
          <p key={line}>{observation}</p>
        ))}
      </div>
      {error !== undefined && (
        <p className="error" role="alert">
          {error}
        </p>
      )}
      {isExpanded &&
        step.snippets.map((snippet, position) => (
          <SnippetView key={snippet.caption} {...snippet} isOpen={position === 0} />
        ))}
    </li>
  );
}

function SnippetView({ caption, code, isOpen }: Snippet & { readonly isOpen: boolean }): ReactNode {
  const lines = code.split('\n');
  return (
    <details className="snippet" open={isOpen}>
      <summary>{caption}</summary>
      <pre tabIndex={0}>
        {lines.map((line, index) => (
          <span key={index} className={line.trim().startsWith('#') ? 'soft' : undefined}>
            {`${line}\n`}
          </span>
        ))}
      </pre>
    </details>
  );
}
