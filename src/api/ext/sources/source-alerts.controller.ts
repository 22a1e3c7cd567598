import { Body, HttpCode, Param, Post } from '@nestjs/common';
import { AlertStore } from '../../../alerts/alert-store.ts';
import {
  type Alert,
  displayedStartOf,
  isResolvedAt,
  TIME_TOLERANCE_MS,
} from '../../../alerts/alert.ts';
import { storedIdentity } from '../../../alerts/source-identity.ts';
import { Clock } from '../../../base/clock.ts';
import { AlertLookup } from '../../../explain/alert-lookup.ts';
import type { Caller } from '../../access/caller.ts';
import { CurrentCaller } from '../../access/current-caller.decorator.ts';
import { resolveAlertRequest, type ResolveAlertRequest } from '../../../contract/sources.ts';
import { ApiError } from '../../http/api-error.ts';
import { EXT_BODY } from '../../http/body-limits.ts';
import { Endpoint } from '../../http/endpoint.ts';
import { ExtController } from '../common/ext-controller.ts';
import { isOwnPage } from './own-page.ts';
import { SourceAlertsService } from './source-alerts.service.ts';

@ExtController('alerts')
export class SourceAlertsController {
  constructor(
    private readonly alerts: AlertLookup,
    private readonly store: AlertStore,
    private readonly service: SourceAlertsService,
    private readonly clock: Clock,
  ) {}

  @Post(':fingerprint/resolve')
  @HttpCode(204)
  @Endpoint({
    summary: 'Resolve an alert from an alert source',
    description:
      'The alert fires again if its source sends it again. A recovered alert that `keep_firing` keeps firing may be from any sender. The author of a manual page can resolve it outside their scope.',
    role: 'responder',
    bodyLimits: EXT_BODY,
    errors: {
      404: 'The alert is not firing.',
      409: 'The alert is neither from an alert source nor recovered, or has fired again since `startedBy`.',
    },
  })
  async resolve(
    @Param('fingerprint') fingerprint: string,
    @Body({ schema: resolveAlertRequest })
    { by = '', comment = '', startedBy }: ResolveAlertRequest,
    @CurrentCaller() caller: Caller,
  ): Promise<void> {
    const found = await this.alerts.find(fingerprint);
    // The source may have updated the alert during the search.
    const stored = found && this.store.get(found.labels);
    if (stored !== undefined && startedBy !== undefined) {
      if (isResolvedAt(stored, this.clock.now())) return;
      if (displayedStartOf(stored) > Date.parse(startedBy) + TIME_TOLERANCE_MS)
        throw ApiError.withCode(409, 'the alert has fired again').withReason({
          type: 'firedAgain',
        });
    }
    const alert = this.#checkResolvable(stored);
    if (!isOwnPage(alert, caller, by)) caller.checkAlerts([alert]);
    await this.service.resolve(alert, { by: by.trim(), comment }, caller);
  }

  #checkResolvable(alert: Alert | undefined): Alert {
    if (alert === undefined || isResolvedAt(alert, this.clock.now()))
      throw ApiError.withCode(404, 'firing alert not found').withReason({ type: 'notFiring' });
    if (storedIdentity(alert) === '' && alert.recoveredAtMs === undefined)
      throw ApiError.withCode(
        409,
        'only alerts from an alert source can be resolved; silence this alert instead',
      );
    return alert;
  }
}
