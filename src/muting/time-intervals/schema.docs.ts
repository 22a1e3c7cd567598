import { required, type SectionDocs } from '../../base/schema/key-docs.ts';

const intervalDocs: SectionDocs = {
  name: 'time_interval',
  intro:
    'An interval matches when all its fields match, and a field matches when any of its ranges does. Ranges are written `first:last` and include both ends.',
  keys: {
    times: {
      text: 'Times of day.',
      section: {
        keys: {
          start_time: required("Start as `HH:MM`, such as `'09:00'`."),
          end_time: required("Exclusive end as `HH:MM`. `'24:00'` is the end of the day."),
        },
      },
    },
    weekdays: 'For example `saturday`, `monday:friday` or `friday:monday`.',
    days_of_month:
      'For example `1` or `1:15`. Negative days count from the end: `-3:-1` is the last three days.',
    months:
      'For example `january`, `1` or `may:august`. A range such as `november:february` wraps around, which Alertmanager 0.35 rejects.',
    years: 'For example `2026` or `2026:2028`.',
    location: {
      text: 'Time zone, such as `Europe/Berlin`, or `Local` (from `TZ` or `/etc/localtime`).',
      defaultText: 'UTC',
    },
  },
};

export const namedTimeIntervalDocs: SectionDocs = {
  name: 'time_intervals',
  keys: {
    name: required('The name that routes, escalations and planned silences refer to.'),
    time_intervals: {
      text: 'The schedule is active when any of these intervals matches.',
      section: intervalDocs,
    },
  },
};
