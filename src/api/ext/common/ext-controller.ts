import { applyDecorators, Controller, UsePipes } from '@nestjs/common';
import { EXT_PREFIX } from '../../http/routes.ts';
import { SchemaPipe } from './schema.pipe.ts';

/** Declares a controller below `/api/ext/v1`, whose arguments are validated by their `schema` option. */
export function ExtController(path = ''): ClassDecorator {
  return applyDecorators(Controller(`${EXT_PREFIX}/${path}`), UsePipes(new SchemaPipe()));
}
