import { DAY_MS } from '../../base/duration.ts';
import { pause } from '../../base/node/event-loop.ts';
import { type ApiClient, CLIENT_FLAGS, type ServerKind, withClient } from '../../cli/api-client.ts';
import { defineCommand, UsageError } from '../../cli/command.ts';
import { LISTING_FLAGS } from '../../cli/listing.ts';
import { MAX_PERIOD_DAYS } from './limits.ts';
import { parsePairs } from './pair-flag.ts';
import { withProgress } from './progress.ts';
import { recordHistory } from './recording/record-history.ts';
import { recordPrometheus } from './recording/record-prometheus.ts';
import { formatRecording } from './recording/recording-file.ts';
import type { Period, ProgressListener, Recording } from './recording/recording.ts';
import { withRetries } from './recording/retries.ts';
import { pluralize, printable } from '../../cli/text.ts';
import { parseTimeRange } from '../../cli/times.ts';

const PROMETHEUS: ServerKind = {
  name: 'Prometheus',
  urlFlag: '--prometheus.url',
  errorField: 'error',
};

/** `tocsin replay record`. */
export const replayRecord = defineCommand({
  summary: "Record past alerts from Prometheus or Tocsin's history.",
  description:
    'Writes the labels, start and end of each firing to standard output, for "tocsin replay compare". Exits with 2 if no alert fired.',
  flags: {
    'prometheus.url': {
      valueName: 'url',
      description:
        'Read the ALERTS series from this Prometheus or compatible store. May include a path prefix, a query string and basic auth credentials.',
    },
    'alertmanager.url': {
      valueName: 'url',
      description: 'Read the history of this Tocsin server instead. Alertmanager has no history.',
      aliases: CLIENT_FLAGS['alertmanager.url'].aliases,
    },
    from: { ...LISTING_FLAGS.from, default: '7d' },
    to: LISTING_FLAGS.to,
    label: {
      valueName: 'name=value',
      description:
        'With --prometheus.url, an external label to add to alerts that lack it. An empty value removes the label.',
      repeatable: true,
    },
    'ignore-relabeling': {
      description: 'Record although Prometheus has alert_relabel_configs, which are not applied.',
    },
    'http.config.file': CLIENT_FLAGS['http.config.file'],
    'token-file': {
      valueName: 'file',
      description:
        'File whose first line is a bearer token. With --alertmanager.url, defaults to the token in $TOCSIN_TOKEN.',
    },
  },
  examples: [
    'tocsin replay record --prometheus.url=http://localhost:9090 --from=7d > week.jsonl',
    'tocsin replay record --alertmanager.url=http://localhost:9093 --from=7d > week.jsonl',
  ],
  run: async (flags, _args, context) => {
    const { io } = context;
    const { 'prometheus.url': prometheusUrl, 'ignore-relabeling': ignoreRelabeling } = flags;
    const [url, otherUrl] = [prometheusUrl, flags['alertmanager.url']].filter(
      (each) => each !== undefined,
    );
    if (url === undefined || otherUrl !== undefined)
      throw new UsageError('expected either --prometheus.url or --alertmanager.url');
    if (prometheusUrl === undefined && (flags.label.length > 0 || ignoreRelabeling))
      throw new UsageError('--label and --ignore-relabeling require --prometheus.url');
    const labels = Object.fromEntries(parsePairs('--label', 'NAME=VALUE', flags.label));
    const period = parsePeriod(flags.from, flags.to);
    const clientFlags = { ...flags, 'alertmanager.url': url };

    const record = (client: ApiClient, onProgress: ProgressListener): Promise<Recording> =>
      prometheusUrl === undefined
        ? recordHistory(client, period, onProgress)
        : recordPrometheus(client, period, { labels, ignoreRelabeling, onProgress });
    const recording = await withProgress(io, 'Recording', (onProgress) =>
      withClient(
        clientFlags,
        context,
        (client) => record(withRetries(client, pause), onProgress),
        prometheusUrl === undefined ? undefined : PROMETHEUS,
      ),
    );
    for (const warning of recording.warnings) io.err(`Warning: ${printable(warning)}.\n`);
    if (recording.firings.length === 0)
      throw new UsageError(
        'no alert fired in this period: check the URL, or set an earlier --from',
      );
    io.out(formatRecording(recording));
    io.err(`Recorded ${pluralize(recording.firings.length, 'firing')}.\n`);
    return 0;
  },
});

function parsePeriod(from: string, to = '0s'): Period {
  const nowMs = Date.now();
  const range = parseTimeRange({ from, to }, nowMs);
  const fromMs = Date.parse(range.from ?? '');
  const toMs = Math.min(nowMs, Date.parse(range.to ?? ''));
  if (fromMs >= toMs || toMs - fromMs > MAX_PERIOD_DAYS * DAY_MS)
    throw new UsageError(
      `invalid --from and --to: expected a past period of at most ${MAX_PERIOD_DAYS} days`,
    );
  return { fromMs, toMs };
}
