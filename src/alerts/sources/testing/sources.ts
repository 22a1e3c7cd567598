import { Buffer } from 'node:buffer';
import { ManualClock } from '../../../base/testing/manual-clock.ts';
import { finish } from '../../../base/time-slices.ts';
import { UTC } from '../../../go/zones/location.ts';
import { buildSources } from '../../../config/build-sources.ts';
import { loadConfig } from '../../../config/load.ts';
import { isUtf8LabelName } from '../../../labels/label-name.ts';
import { DEFAULT_TEMPLATES } from '../../../receivers/kinds.ts';
import { TemplateLibrary } from '../../../templates/template-library.ts';
import type { IncomingBody, Source } from '../source.ts';
import { SOURCES_YAML } from './messages.ts';

/** Builds a source of an extensions file as the server does. */
export function sourceNamed(name: string, extensions: string = SOURCES_YAML): Source {
  const { config } = loadConfig({
    text: 'route: { receiver: r }\nreceivers: [{ name: r }]',
    file: 'alertmanager.yml',
    mode: 'utf8',
    extensions: { file: 'tocsin.yml', text: extensions },
  });
  const library = new TemplateLibrary(DEFAULT_TEMPLATES, [], {
    clock: new ManualClock(),
    localZone: () => UTC,
    externalUrl: '',
  });
  const source = buildSources(config, library).find((each) => each.config.name === name);
  if (source === undefined) throw new Error(`source ${name} not found`);
  return source;
}

/** Decodes a body; anything but a string is sent as JSON. */
export function decode(source: Source, body: unknown, contentType?: string): IncomingBody {
  const bytes = Buffer.from(typeof body === 'string' ? body : JSON.stringify(body));
  return finish(source.decode(bytes, contentType, isUtf8LabelName));
}
