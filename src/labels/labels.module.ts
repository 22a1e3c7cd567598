import { Module } from '@nestjs/common';
import { Flags } from '../base/flags/flags.ts';
import { Logger } from '../base/logger.ts';
import { provide } from '../base/provide.ts';
import { LabelInterner } from './interner.ts';
import { createMatcherParser, MatcherParser, matcherModeOf } from './matchers/matcher-parser.ts';

/** Alertmanager's log messages. */
const WARNINGS = {
  disagreement: 'Matchers input has disagreement',
  'deprecated-syntax':
    'Alertmanager is moving to a new parser for labels and matchers, and this input is incompatible',
};

@Module({
  providers: [
    LabelInterner,
    provide(MatcherParser, [Flags, Logger], ({ features }, logger) =>
      createMatcherParser(matcherModeOf(features), ({ kind, input, origin, suggestion }) =>
        logger.warn(WARNINGS[kind], { input, origin, suggestion }),
      ),
    ),
  ],
  exports: [LabelInterner, MatcherParser],
})
export class LabelsModule {}
