import type { PipeTransform } from '@nestjs/common';
import { goQuote } from '../../base/encoding/go-quote.ts';
import { ApiError } from '../http/api-error.ts';
import { isUuid } from './uuid.ts';

/** Rejects a malformed silence ID with go-openapi's error. */
export class SilenceIdPipe implements PipeTransform<string, string> {
  transform(id: string): string {
    if (isUuid(id)) return id;
    throw ApiError.withCode(422, `silenceID in path must be of type uuid: ${goQuote(id)}`, 601);
  }
}
