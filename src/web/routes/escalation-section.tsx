import type { ReactElement } from 'react';
import type { EscalationRuleView, RoutesResponse } from '../../contract/routes.ts';
import { visibleText } from '../base/safe-link.ts';
import { formatDuration } from '../base/time.ts';
import { useLanguage, useT } from '../i18n/i18n.tsx';
import { Icon } from '../ui/icons.tsx';
import { type ChainStep, escalationChains } from './escalation-chain.ts';

/** The escalation chains, drawn like the routing tree. Renders nothing if there are none. */
export function EscalationSection({ of }: { readonly of: RoutesResponse }): ReactElement | null {
  const t = useT();
  const chains = escalationChains(of);
  if (chains.length === 0) return null;
  return (
    <section>
      <h2>{t('escalation.title')}</h2>
      <div className="tree-scroll" tabIndex={0} role="region" aria-label={t('escalation.title')}>
        <ul className="tree">
          {chains.map(({ receiver, next }) => (
            <li key={receiver} className="tree-item">
              <div className="node">
                <Receiver name={receiver} />
              </div>
              <Steps steps={next} />
            </li>
          ))}
        </ul>
      </div>
    </section>
  );
}

function Steps({ steps }: { readonly steps: readonly ChainStep[] }): ReactElement | null {
  if (steps.length === 0) return null;
  return (
    <ul>
      {steps.map(({ rule, target, next }, index) => (
        <li key={index} className="tree-item">
          <Step rule={rule} target={target} />
          <Steps steps={next} />
        </li>
      ))}
    </ul>
  );
}

function Step({ rule, target }: Omit<ChainStep, 'next'>): ReactElement {
  const t = useT();
  const { kind, name, method } = target;
  const who = kind === 'person' || kind === 'receiver' ? name : t(`escalation.${kind}`, { name });
  return (
    <div className="node">
      <div className="node-head">
        <Receiver name={method === undefined ? who : `${who} (${method})`} />
        {rule?.matchers.map(({ text }) => (
          <code key={text} className="matcher">
            {visibleText(text)}
          </code>
        ))}
      </div>
      {rule && <Timings rule={rule} />}
    </div>
  );
}

function Timings({ rule }: { readonly rule: EscalationRuleView }): ReactElement {
  const t = useT();
  const time = formatDuration(rule.afterMs, useLanguage());
  const intervals = [
    ['escalation.activeDuring', rule.activeTimeIntervals],
    ['escalation.mutedDuring', rule.muteTimeIntervals],
  ] as const;
  return (
    <div className="node-timings soft">
      <span>{t(`escalation.${rule.afterMs === 0 ? 'together' : rule.unless}`, { time })}</span>
      {intervals
        .filter(([, names]) => names.length > 0)
        .map(([key, names]) => (
          <span key={key}>{t(key, { names: visibleText(names.join(', ')) })}</span>
        ))}
    </div>
  );
}

function Receiver({ name }: { readonly name: string }): ReactElement {
  return (
    <span className="node-receiver">
      <Icon name="bell" size={13} /> {visibleText(name)}
    </span>
  );
}
