import { isTreeMap } from '../../base/schema/scalar.ts';
import type { Tree } from '../../base/schema/scalar.ts';
import type { Steps } from '../../base/time-slices.ts';
import type { Config } from '../config.ts';
import { printYaml } from '../../go/yaml/print.ts';
import { lazyList, map, texts } from './build.ts';
import { global } from './global.ts';
import { IntervalPrinter } from './intervals.ts';
import { eventRecorder, tracing } from './observability.ts';
import { keysOfKinds, receiver } from './receivers.ts';
import { inhibitRule, route } from './routing.ts';

/**
 * Prints the configuration for `/api/v2/status` as Alertmanager does: with defaults and inherited values, and with
 * secrets redacted. The result loads again. `tree` supplies the literal form of free-form values.
 */
export function marshalConfig(
  config: Omit<Config, 'marshalled'>,
  tree: Tree | undefined,
): Steps<string> {
  const receivers = isTreeMap(tree) ? tree['receivers'] : undefined;
  const intervals = new IntervalPrinter();
  const keysOf = keysOfKinds();
  return printYaml(
    map([
      ['global', global(config.global)],
      ['route', route(config.route)],
      ['inhibit_rules', lazyList(config.inhibitRules, inhibitRule)],
      [
        'receivers',
        lazyList(config.receivers, (item, index) =>
          receiver(
            item,
            Array.isArray(receivers) ? (receivers as Tree[])[index] : undefined,
            keysOf,
          ),
        ),
      ],
      ['templates', texts(config.templates) ?? { kind: 'list', items: [] }],
      ['mute_time_intervals', intervals.print(config.given.muteTimeIntervals)],
      ['time_intervals', intervals.print(config.given.timeIntervals)],
      ['tracing', config.tracing && tracing(config.tracing)],
      ['event_recorder', config.eventRecorder && eventRecorder(config.eventRecorder)],
    ]),
  );
}
