import { Kbd } from '@mantine/core';
import type { ReactElement } from 'react';
import { useT, type TextKey } from '../i18n/i18n.tsx';
import { manualHref, type ManualTopic } from '../manual/manual-links.ts';
import { Dialog } from '../ui/dialog.tsx';

const KEYS: readonly (readonly [keys: readonly string[], text: TextKey])[] = [
  [['/'], 'help.filter'],
  [['j'], 'help.next'],
  [['k'], 'help.previous'],
  [['Enter'], 'help.open'],
  [['s'], 'help.silence'],
  [['x'], 'selection.help'],
  [['Shift', 'x'], 'selection.all'],
  [['a'], 'help.acknowledge'],
  [['e'], 'help.explain'],
  [['Ctrl', 'Enter'], 'help.submit'],
  [['Esc'], 'help.escape'],
  [['g', 'a'], 'help.alerts'],
  [['g', 'n'], 'help.notifications'],
  [['g', 's'], 'help.silences'],
  [['g', 'r'], 'help.routes'],
  [['g', 'e'], 'help.explainPage'],
  [['g', 't'], 'help.status'],
  [['u'], 'help.zone'],
  [['?'], 'help.help'],
];

const DEFAULT_GUIDES: readonly ManualTopic[] = [
  'acknowledgements',
  'silences',
  'inhibition',
  'escalation',
  'history',
];
/** By the first segment of the route. */
const GUIDES = new Map<string | undefined, readonly ManualTopic[]>([
  ['notifications', ['history', 'routing']],
  ['silences', ['silences', 'maintenance-windows']],
  ['planned', ['maintenance-windows', 'silences']],
  ['acknowledgements', ['acknowledgements', 'escalation']],
  ['on-call', ['schedules', 'escalation', 'acknowledgements']],
  ['routes', ['routing', 'inhibition', 'history']],
  ['explain', ['history', 'routing', 'inhibition']],
  ['review', ['history']],
  ['status', ['heartbeat-monitoring', 'history']],
]);

/** The guides of the current page, filter syntax and keyboard shortcuts. */
export function HelpDialog({
  page,
  opened,
  onClose,
}: {
  readonly page: string | undefined;
  readonly opened: boolean;
  readonly onClose: () => void;
}): ReactElement {
  const t = useT();
  return (
    <Dialog opened={opened} onClose={onClose} title={t('help.title')} isWide>
      <h3>{t('help.guides')}</h3>
      <ul className="examples">
        {(GUIDES.get(page) ?? DEFAULT_GUIDES).map((topic) => (
          <li key={topic}>
            <a href={manualHref(topic)} onClick={onClose}>
              {t(`help.guide.${topic}`)}
            </a>
          </li>
        ))}
      </ul>
      <h3>{t('help.matchers')}</h3>
      <p>{t('help.matchersText')}</p>
      <ul className="examples">
        <li>
          <code>severity=critical</code> {t('help.equal')}
        </li>
        <li>
          <code>cluster!=&quot;eu west&quot;</code> {t('help.notEqual')}
        </li>
        <li>
          <code>instance=~&quot;db-[0-9]+&quot;</code> {t('help.pattern')}
        </li>
        <li>
          <code>team!~&quot;a|b&quot;</code> {t('help.notPattern')}
        </li>
      </ul>
      <h3>{t('help.keyboard')}</h3>
      <dl className="keys">
        {KEYS.map(([keys, text]) => (
          <div key={text}>
            <dt>
              {keys.map((key) => (
                <Kbd key={key}>{key}</Kbd>
              ))}
            </dt>
            <dd>{t(text)}</dd>
          </div>
        ))}
      </dl>
    </Dialog>
  );
}
