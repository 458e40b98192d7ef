/** The work that a Hyper-V Replica failover loses. */
import type { VmId } from '../../../simulation/domain/ids.ts';
import { logAt, workSince } from '../../../simulation/domain/replica/log.ts';
import { HOUR, SECOND, type SimMs } from '../../../simulation/domain/units.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { clockIn } from '../../../simulation/engine/manage/replica/record.ts';

/** Every three hours for a week, each time a little later in the cycle. */
const SAMPLES = 56;

/** The work that a failover loses, on average over the next week: half a cycle and its transfer, if the link keeps up. */
export const meanWorkLostMs = (world: World, id: VmId): SimMs => {
  const [replica, clock] = [world.vms[id].replica!, clockIn(world)];
  let [{ log }, sum] = [replica, 0];
  for (let i = 0; i < SAMPLES; i += 1) {
    const inCycle = Math.round(((i + 0.5) / SAMPLES) * replica.frequencySeconds * SECOND);
    log = logAt({ ...replica, log }, clock, world.now + 3 * i * HOUR + inCycle);
    sum += workSince(log, log.lastCopyAt!);
  }
  return Math.round(sum / SAMPLES / SECOND) * SECOND;
};
