import { readFile } from 'node:fs/promises';
import { Get, Header } from '@nestjs/common';
import * as z from 'zod/mini';
import { IS_BUNDLED } from '../../../base/node/module-url.ts';
import { Endpoint } from '../../http/endpoint.ts';
import { ExtController } from '../common/ext-controller.ts';

/**
 * Relative to this module. `npm run docs` generates the file, and scripts/bundle.ts copies it into dist/. Building the document
 * here would block the event loop for a third of a second.
 */
const DOCUMENT = IS_BUNDLED ? '../openapi.json' : '../../../../config/schema/openapi.json';

@ExtController()
export class OpenApiController {
  @Get('openapi.json')
  @Header('content-type', 'application/json')
  @Endpoint({
    summary: 'Get the OpenAPI 3.1 document of this API',
    role: 'viewer',
    response: z.looseObject({}),
  })
  get(): Promise<Buffer> {
    return readFile(new URL(DOCUMENT, import.meta.url));
  }
}
