import { machineZone } from '../../go/zones/machine-zone.ts';
import { NodeClock } from '../../base/node/node-clock.ts';
import { decodeText } from '../../base/encoding/decode-text.ts';
import { NodeTemplateFiles } from '../../base/node/template-files.ts';
import type { Clock } from '../../base/clock.ts';
import type { Location } from '../../go/zones/location.ts';
import { DEFAULT_TEMPLATES } from '../../receivers/kinds.ts';
import type { TemplateFiles } from '../../templates/glob.ts';
import { readTemplateFiles } from '../../templates/template-files.ts';
import { TemplateLibrary } from '../../templates/template-library.ts';
import { defaultRenderData } from './template-render-data.ts';
import { type Command, defineCommand } from '../command.ts';

/** The dependencies of rendering, which tests replace. */
interface RenderEnvironment {
  readonly files: TemplateFiles;
  readonly clock: Clock;
  readonly localZone: Location;
}

interface RenderRequest {
  readonly globs: readonly string[];
  readonly text: string;
  readonly isHtml: boolean;
  readonly dataFile: string | undefined;
}

/** `tocsin template render`. */
export function templateRender(environment?: RenderEnvironment): Command {
  return defineCommand({
    summary: 'Render a notification template to standard output.',
    flags: {
      'template.glob': {
        valueName: 'glob',
        description: 'Template files to load in addition to the default templates.',
        required: true,
        repeatable: true,
      },
      'template.text': { valueName: 'text', description: 'Template to render.', required: true },
      'template.type': {
        valueName: 'type',
        description: 'Template type; html escapes values.',
        choices: ['text', 'html'],
        default: 'text',
      },
      'template.data': {
        valueName: 'file',
        description: 'JSON file in the webhook payload format. Defaults to two sample alerts.',
      },
    },
    examples: [
      `tocsin template render --template.glob='*.tmpl' --template.text='{{ template "slack.default.title" . }}'`,
    ],
    run: async (flags, _args, { io }) => {
      const request = {
        globs: flags['template.glob'],
        text: flags['template.text'],
        isHtml: flags['template.type'] === 'html',
        dataFile: flags['template.data'],
      };
      io.out(await render(request, environment ?? systemEnvironment()));
      return 0;
    },
  });
}

function systemEnvironment(): RenderEnvironment {
  return { files: new NodeTemplateFiles(), clock: new NodeClock(), localZone: machineZone() };
}

async function render(request: RenderRequest, environment: RenderEnvironment): Promise<string> {
  const { files, clock, localZone } = environment;
  const sources = await readTemplateFiles(request.globs, files);
  const library = new TemplateLibrary(DEFAULT_TEMPLATES, sources, {
    clock,
    localZone: () => localZone,
    externalUrl: '',
  });
  const data =
    request.dataFile === undefined
      ? library.plainData(defaultRenderData(clock.now(), library.zones.local))
      : library.jsonData(decodeText(await files.read(request.dataFile), request.dataFile));
  return request.isHtml
    ? library.executeHtml(request.text, data)
    : library.executeText(request.text, data);
}
