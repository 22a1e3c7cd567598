import { Body, HttpCode, Post } from '@nestjs/common';
import { ActiveConfig } from '../../../config/active-config.ts';
import {
  type AcknowledgementPreview,
  acknowledgementPreviewRequest,
  type AcknowledgementPreviewRequest,
  acknowledgementPreviewSchema,
} from '../../../contract/acknowledgements.ts';
import { othersView } from '../../../explain/reassignments.ts';
import { ActiveGroups } from '../../../on-call/readers/active-groups.ts';
import { AcknowledgementsService } from '../../../on-call/acknowledgements/acknowledgements.service.ts';
import { Acknowledgements } from '../../../on-call/acknowledgements/acknowledgements.ts';
import { userResponder } from '../../../on-call/responding/acknowledgement-requests.ts';
import type { Caller } from '../../access/caller.ts';
import { CurrentCaller } from '../../access/current-caller.decorator.ts';
import { MESSAGE_BODY } from '../../http/body-limits.ts';
import { Endpoint } from '../../http/endpoint.ts';
import { ExtController } from '../common/ext-controller.ts';

@ExtController('acknowledgements')
export class AcknowledgementPreviewsController {
  constructor(
    private readonly service: AcknowledgementsService,
    private readonly acknowledgements: Acknowledgements,
    private readonly groups: ActiveGroups,
    private readonly config: ActiveConfig,
  ) {}

  @Post('preview')
  @HttpCode(200)
  @Endpoint({
    summary: 'Preview an acknowledgement or its removal',
    role: 'viewer',
    bodyLimits: MESSAGE_BODY,
    response: acknowledgementPreviewSchema,
  })
  preview(
    @Body({ schema: acknowledgementPreviewRequest })
    { alerts, remove, by: claimed = '' }: AcknowledgementPreviewRequest,
    @CurrentCaller() caller: Caller,
  ): AcknowledgementPreview {
    const covered = this.service.coveredAlerts();
    const fingerprintsOf = (id = ''): readonly string[] =>
      covered.get(id)?.map(({ labels }) => labels.fingerprint) ?? [];
    const selected = new Set(alerts ?? fingerprintsOf(remove));
    const affected = [...covered.keys()]
      // An acknowledgement that includes new alerts is active even without firing ones.
      .filter(
        (id) => (id === remove && !alerts) || fingerprintsOf(id).some((each) => selected.has(each)),
      )
      .flatMap((id) => this.acknowledgements.get(id) ?? []);
    const owners = affected.filter(({ id }) => id !== remove).map(({ by }) => by);
    const owner = affected.find(({ id }) => id === remove)?.by;
    const others = this.groups.current.heldByOthers(
      this.service.findAlerts(alerts ?? []),
      userResponder(caller, caller.author(claimed.trim()) || caller.identity?.name),
    );
    return {
      forMs: this.config.current.acknowledgeForMs,
      owners: [...new Set(owners)].sort(),
      ...(others.size > 0 && { others: othersView(others) }),
      ...(owner !== undefined && { owner }),
    };
  }
}
