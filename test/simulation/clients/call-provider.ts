import type { CallOutcome } from '../../../src/contract/call-outcomes.ts';
import { SeededRandom } from '../engine/seeded-random.ts';
import type { Call } from '../observations.ts';
import type { Testbed } from '../testbed.ts';
import { reportCall } from './api.ts';
import { LoadBalancer } from './load-balancer.ts';

/** Reports the outcome of each call that it has accepted, through the load balancer. Returns the calls so far. */
export function startCallProvider(testbed: Testbed): readonly Call[] {
  const { pager, schedule, timeline } = testbed;
  const balancer = new LoadBalancer(testbed);
  const calls: Call[] = [];
  pager.onCall = (integration, callId, hasRung) => {
    const call: Call = { integration, atMs: schedule.nowMs, hasRung };
    calls.push(call);
    const random = new SeededRandom(call.atMs);
    const outcome = random.pick<CallOutcome>(
      hasRung ? ['answered', 'unanswered'] : ['failed', 'busy'],
    );
    schedule.after(hasRung ? random.between(5000, 30_000) : 2000, () => {
      const replica = balancer.pick(callId);
      if (replica === undefined) return;
      call.report = balancer.requestTo(replica);
      timeline.add('', 'reports a call', `of ${integration} to ${replica.name}: ${outcome}`);
      void balancer.send(replica, [call.report], async (process) =>
        reportCall(process, callId, outcome),
      );
    });
  };
  return calls;
}
