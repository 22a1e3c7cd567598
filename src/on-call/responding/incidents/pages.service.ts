import { Injectable } from '@nestjs/common';
import { AlertStore } from '../../../alerts/alert-store.ts';
import { isResolvedAt } from '../../../alerts/alert.ts';
import {
  type ManualPage,
  PAGE_SOURCE,
  pageAlert,
  pageLabels,
} from '../../../alerts/sources/manual-page.ts';
import { SourceIntake } from '../../../alerts/sources/source-intake.ts';
import { Clock } from '../../../base/clock.ts';
import { CodedError, messageOf, RejectedChange } from '../../../base/errors.ts';
import type { PagePreview, PageResponse } from '../../../contract/incident-actions.ts';
import { MutedRoutes, mutesOf } from '../../../explain/alert-states.ts';
import { LabelInterner } from '../../../labels/interner.ts';
import type { LabelSet } from '../../../labels/label-set.ts';
import { ActiveGroups } from '../../../on-call/readers/active-groups.ts';
import { ActiveRoster } from '../../../on-call/readers/active-roster.ts';
import { inertName } from '../../../receivers/texts/markup.ts';
import { Audit } from '../../../audit/audit.ts';
import { digestOf, recipientsOf } from './previews.ts';
import type { Actor } from '../actor.ts';

/** "Page a team". A page is an alert from a built-in source, which stores and replicates it. */
@Injectable()
export class PagesService {
  constructor(
    private readonly intake: SourceIntake,
    private readonly store: AlertStore,
    private readonly interner: LabelInterner,
    private readonly roster: ActiveRoster,
    private readonly groups: ActiveGroups,
    private readonly audit: Audit,
    private readonly clock: Clock,
  ) {}

  /** @throws CodedError `not_found` */
  preview(schedule: string): PagePreview {
    return this.#previewOf(this.#labelsOf(schedule));
  }

  /** @throws CodedError `not_found`, `conflict`, `unavailable` */
  async page(
    page: ManualPage,
    previewId: string | undefined,
    caller: Actor,
  ): Promise<PageResponse> {
    const labels = this.#labelsOf(page.schedule, page.id);
    const { fingerprint } = labels;
    if (this.roster.current.schedules.get(page.schedule)?.config.anyResponderCanPage !== true)
      caller.checkAlerts([{ labels }]);
    const existing = this.store.get(labels);
    if (existing !== undefined) {
      if (existing.annotations.get('summary') !== page.message)
        throw new CodedError('conflict', 'a page with this ID and another message already exists');
      // The first attempt may have been delayed by a stall.
      if (!isResolvedAt(existing, this.clock.now())) await this.#save(page, labels);
      return { fingerprint, recipients: [] };
    }
    const preview = this.#previewOf(labels);
    const obstacle = obstacleOf(preview, previewId);
    if (obstacle !== undefined)
      throw new RejectedChange('conflict', `not paged: ${obstacle}`, { type: 'recipientsChanged' });
    const { recipients } = preview;
    try {
      await this.#save(page, labels);
    } finally {
      // An alert that was accepted late still notifies.
      if (this.store.get(labels) !== undefined)
        await this.audit.record(caller, {
          action: 'team paged',
          target: fingerprint,
          claimedUser: page.by,
          after: { labels: preview.labels, comment: page.message, by: page.by, recipients },
        });
    }
    return { fingerprint, recipients };
  }

  async #save(page: ManualPage, labels: LabelSet): Promise<void> {
    try {
      const alert = pageAlert({ ...page, by: inertName(page.by) }, labels.toRecord());
      await this.intake.accept(PAGE_SOURCE, [alert]);
    } catch (error) {
      const isFull = error instanceof CodedError && error.code === 'source.limit';
      const message = isFull
        ? 'not paged: too many firing pages; resolve some first'
        : messageOf(error);
      throw new CodedError('unavailable', message, { cause: error });
    }
  }

  #labelsOf(name: string, id?: string): LabelSet {
    const schedule = this.roster.current.schedules.get(name);
    if (schedule === undefined)
      throw new CodedError('not_found', `schedule ${JSON.stringify(name)} not found`);
    const configured = schedule.config.pageLabels;
    if (configured === undefined)
      throw new CodedError(
        'not_found',
        `schedule ${JSON.stringify(name)} cannot be paged: set its page_labels in the extensions file`,
      );
    return this.interner.intern(pageLabels(configured, id));
  }

  #previewOf(labels: LabelSet): PagePreview {
    const groups = this.groups.current;
    const nowMs = this.clock.now();
    const mutedRoutes = new MutedRoutes(groups.routes, nowMs);
    const [mute] = mutesOf(labels, groups.routes, mutedRoutes, nowMs);
    const routes = groups.routes.tree
      .match(labels)
      .filter((route) => mutedRoutes.of(route) === undefined)
      .flatMap((route) => groups.escalation?.sentWith(route, { labels }) ?? route)
      .filter((route) => groups.integrationsOf(route).length > 0);
    const recipients = mute === undefined ? recipientsOf(routes, groups, nowMs) : [];
    return {
      id: digestOf(recipients),
      labels: labels.toRecord(),
      recipients,
      ...(mute && { mutedBy: mute.by }),
    };
  }
}

function obstacleOf({ id, recipients, mutedBy }: PagePreview, seenId = id): string | undefined {
  if (mutedBy !== undefined) return `the alert would be muted (${mutedBy})`;
  if (recipients.length === 0)
    return 'page_labels route to no integration; check the routes and who is on call';
  return seenId === id
    ? undefined
    : 'the recipients changed after the preview; review them and try again';
}
