/** A site failover as the other way back. It is no step of a plan, because it is a choice that can cost work. */
import { lostIn, type SiteWay } from '../../../domain/diagnosis/plan-text.ts';
import { isServing } from '../../../domain/machines/vm-status.ts';
import type { RecoveryPlan } from '../../../domain/outages/recovery-plan.ts';
import type { Sliced } from '../../../domain/slices.ts';
import type { World } from '../../kernel/world.ts';
import { forecastFailover } from '../forecast/site.ts';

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
      const vms = outcome.vms.filter((vm) => !leftOff.includes(vm) && !unreached.includes(vm));
      if (failure || twoTruths || availableAt === null || workLostMs === null || vms.length === 0) continue;
      return { to, forced, vms, workLostMs, ms: availableAt - world.now };
    }
  }
  return null;
}
