import { useState } from 'react';
import type { ReactElement } from 'react';
import type { ExplainResponse, RouteStep } from '../../contract/explain.ts';
import type { RouteView } from '../../contract/routes.ts';
import { alertsOfReceiverHref } from '../alerts/alerts-url.ts';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import { MuteBadge } from '../alerts/state-badge.tsx';
import { useTimings } from '../ui/group-texts.ts';
import { Icon } from '../ui/icons.tsx';

/** With more non-matching routes than this, they are collapsed. */
const COLLAPSE_THRESHOLD = 6;

const STEP_ICONS = { refused: 'close', taken: 'check', 'passed on': 'down' } as const;

/**
 * The routing tree. With `explained`, it highlights the matching path and may collapse the other
 * routes.
 */
export function RouteTree({
  root,
  explained,
}: {
  readonly root: RouteView;
  readonly explained: ExplainResponse | undefined;
}): ReactElement {
  const steps = explained && new Map(explained.steps.map((step) => [step.routeId, step]));
  const t = useT();
  const [all, setAll] = useState(false);
  const others = steps === undefined ? 0 : countOthers(root, steps);
  const isFolded = others > COLLAPSE_THRESHOLD && !all;
  return (
    <div>
      {others > COLLAPSE_THRESHOLD && (
        <button type="button" className="button button-small" onClick={() => setAll(!all)}>
          {t(all ? 'routes.onlyMatching' : 'routes.others', { n: others })}
        </button>
      )}
      <div className="tree-scroll" tabIndex={0} role="region" aria-label={t('routes.tree')}>
        <ul className="tree">
          <RouteNode route={root} steps={steps} isFolded={isFolded} />
        </ul>
      </div>
    </div>
  );
}

function isMatching(route: RouteView, steps: NodeProps['steps']): boolean {
  return (steps?.get(route.id)?.result ?? 'refused') !== 'refused';
}

/** How many routes do not match. */
function countOthers(route: RouteView, steps: ReadonlyMap<string, RouteStep>): number {
  const own = isMatching(route, steps) ? 0 : 1;
  return route.routes.reduce((sum, child) => sum + countOthers(child, steps), own);
}

interface NodeProps {
  readonly route: RouteView;
  readonly parent?: RouteView | undefined;
  /** Undefined if no label set is being tested. */
  readonly steps: ReadonlyMap<string, RouteStep> | undefined;
  /** Omits the child routes that do not match. */
  readonly isFolded: boolean;
}

function RouteNode({ route, parent, steps, isFolded }: NodeProps): ReactElement {
  const children = route.routes.filter((child) => !isFolded || isMatching(child, steps));
  const step = steps?.get(route.id);
  const styleClass =
    steps === undefined ? '' : ` node-${step?.result.replace(' ', '-') ?? 'unseen'}`;
  return (
    <li className="tree-item">
      <div className={`node${styleClass}`}>
        <NodeHead route={route} parent={parent} steps={steps} />
        <NodeSettings route={route} parent={parent} />
      </div>
      {children.length > 0 && (
        <ul>
          {children.map((child) => (
            <RouteNode
              key={child.id}
              route={child}
              parent={route}
              steps={steps}
              isFolded={isFolded}
            />
          ))}
        </ul>
      )}
    </li>
  );
}

function NodeHead({ route, parent, steps }: Omit<NodeProps, 'isFolded'>): ReactElement {
  const t = useT();
  const step = steps?.get(route.id);
  const matcherClasses =
    step?.matchers.map((each) => (each.matched ? 'matcher-yes' : 'matcher-no')) ?? [];
  return (
    <div className="node-head">
      {steps && <StepMark step={step} />}
      <span className="node-matchers">
        {route.matchers.length === 0 && <span className="soft">{t('routes.all')}</span>}
        {route.matchers.map(({ text }, index) => (
          <code key={text} className={`matcher ${matcherClasses[index] ?? ''}`}>
            {visibleText(text)}
          </code>
        ))}
      </span>
      <span className="node-receiver">
        <Icon name="bell" size={13} /> {visibleText(route.receiver)}
      </span>
      {route.continue && (
        <span className="badge" title={t('routes.continueText')}>
          continue
        </span>
      )}
      {route.file !== parent?.file && (
        <span className="badge mono">{visibleText(route.file ?? '')}</span>
      )}
      {route.muted !== undefined && <MuteBadge mute={route.muted} />}
      {route.groups > 0 && (
        <a className="badge badge-accent" href={alertsOfReceiverHref(route.receiver)}>
          {t('routes.groups', { n: route.groups })} · {t('alerts.inGroup', { n: route.alerts })}
        </a>
      )}
    </div>
  );
}

const groupingOf = ({ groupByAll, groupBy }: RouteView): string =>
  groupByAll ? '...' : groupBy.join(', ');

/** The grouping and timers that differ from the parent's, and the time intervals, which are never inherited. */
function NodeSettings({ route, parent }: Pick<NodeProps, 'route' | 'parent'>): ReactElement | null {
  const t = useT();
  const timers = useTimings()(route, parent);
  const intervals = (
    [
      ['mute_time_interval', 'bell-off', route.muteTimeIntervals],
      ['active_time_interval', 'clock', route.activeTimeIntervals],
    ] as const
  ).filter(([, , names]) => names.length > 0);
  const by = groupingOf(route);
  const setsGrouping = parent === undefined || by !== groupingOf(parent);
  if (!setsGrouping && timers === '' && intervals.length === 0) return null;
  return (
    <div className="node-timings soft">
      {setsGrouping && (
        <span>
          {t('routes.by')}{' '}
          <span className="mono">{by === '' ? t('groupBy.none') : visibleText(by)}</span>
        </span>
      )}
      {timers !== '' && <span>{timers}</span>}
      {intervals.map(([kind, icon, names]) => (
        <span key={kind}>
          <Icon name={icon} size={12} /> {t(`mute.${kind}`)} {visibleText(names.join(', '))}
        </span>
      ))}
    </div>
  );
}

/** The result of evaluating this route. */
export function StepMark({ step }: { readonly step: RouteStep | undefined }): ReactElement {
  const t = useT();
  const result = step?.result ?? 'unseen';
  return (
    <span
      className={`mark mark-${result.replace(' ', '-')}`}
      title={t(`step.${result}`)}
      role="img"
      aria-label={t(`step.${result}`)}
    >
      {result === 'unseen' ? '·' : <Icon name={STEP_ICONS[result]} size={13} />}
    </span>
  );
}
