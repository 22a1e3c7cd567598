// Counts work instead of timing it. docs/internals/benchmarks.md has the measured costs.
import { describe, expect, it, jest } from '@jest/globals';
import type { ETagReply } from '../../api/ext/common/etag.ts';
import { RoutesController } from '../../api/ext/routes/routes.controller.ts';
import { TimeSlices } from '../../base/time-slices.ts';
import { ActiveConfig } from '../../config/active-config.ts';
import type { RoutesResponse } from '../../contract/routes.ts';
import { ActiveGroups } from '../../generation/active-groups.ts';
import { ActiveReceivers } from '../../generation/active-receivers.ts';
import { companyFiles, FIRST_SHIFT } from '../testing/company.ts';
import { Engine } from '../testing/engine.ts';

describe('GET /routes', () => {
  it('visits the members of schedules once for each configuration, and has current counts', async () => {
    const engine = await Engine.start(companyFiles(3), FIRST_SHIFT);
    const { app, clock } = engine;
    const controller = new RoutesController(
      app.get(ActiveGroups),
      app.get(ActiveReceivers),
      app.get(ActiveConfig),
      clock,
      app.get(TimeSlices),
    );
    const reply = { header: () => reply } as unknown as ETagReply;
    const get = async (): Promise<RoutesResponse> =>
      JSON.parse(String(await engine.settle(controller.get(undefined, reply)))) as RoutesResponse;
    const scans = jest.spyOn(engine.router.generation.onCall.roster.receivers, Symbol.iterator);

    expect((await get()).root.routes.map(({ alerts }) => alerts)).toEqual([0, 0, 0]);
    engine.fire('A', { team: 't1' });
    expect((await get()).root.routes.map(({ alerts }) => alerts)).toEqual([0, 1, 0]);
    expect(scans).toHaveBeenCalledTimes(1);

    await engine.reload(companyFiles(2));
    expect((await get()).receivers.map(({ name }) => name)).toEqual(['t0', 't1']);
  });
});
