/** A site failover as the other way back. It is no step of a plan, because it is a choice that can cost work. */
import { lostIn } from '../../../domain/diagnosis/plan-text.ts';
import type { VmId } from '../../../domain/ids.ts';
import { isServing } from '../../../domain/machines/vm-status.ts';
import type { RecoveryPlan, SiteWay } from '../../../domain/outages/recovery-plan.ts';
import type { Sliced } from '../../../domain/slices.ts';
import type { SimMs } from '../../../domain/units.ts';
import type { World } from '../../kernel/world.ts';
import { forecastFailover } from '../forecast/site.ts';
import { MOMENT_MS } from './plan.ts';

/** The failover is foretold with usual durations, so a lead of a moment proves nothing. */
const beats = (plan: RecoveryPlan, back: readonly VmId[], backAt: SimMs): boolean =>
  plan.awaited.length > 0 &&
  plan.awaited.every((vm) => back.includes(vm)) &&
  backAt + MOMENT_MS < plan.backAt;

/** Only a site in which nothing is available is tried, and only if its machines do not come back without help. */
export function* siteWayIn(world: World, plan: RecoveryPlan): Sliced<SiteWay | null> {
  const waiting = new Set([...(plan.steps.length > 0 ? plan.awaited : []), ...lostIn(plan)]);
  for (const { id: site } of Object.values(world.sites)) {
    const own = Object.values(world.vms).filter(({ luns }) =>
      luns.some((lun) => world.arrays[world.luns[lun].array].site === site),
    );
    if (own.some(isServing) || !own.some(({ id }) => waiting.has(id))) continue;
    for (const forced of [false, true]) {
      const { outcome } = yield* forecastFailover(world, { site, to: null, forced, updateDns: true });
      if (outcome === null) continue;
      const { to, failure, availableAt, workLostMs, leftOff, unreached, twoTruths } = outcome;
      const back = outcome.vms.filter((vm) => !leftOff.includes(vm) && !unreached.includes(vm));
      if (failure || twoTruths || availableAt === null || workLostMs === null || back.length === 0) continue;
      const isQuicker = beats(plan, back, availableAt);
      return { site, to, forced, updateDns: true, back, backAt: availableAt, workLostMs, isQuicker };
    }
  }
  return null;
}
