/**
 * The simulated administrator of Years ahead. After each repair, starts the virtual machines that do not come back
 * automatically.
 */
import type { VmId } from '../../../domain/ids.ts';
import { HOUR, SECOND, type SimMs } from '../../../domain/units.ts';
import { isServing } from '../../../domain/machines/vm-status.ts';
import type { Engine } from '../../../engine/wiring/core.ts';
import { blockerOf } from '../../../engine/answers/diagnosis/machines.ts';
import { actionFor, largestFirst, lastResortsIn } from '../../../engine/answers/recovery/moves.ts';
import { siteFailoverOf, type FailoverDecision } from '../../../engine/answers/recovery/failover-decision.ts';
import { stepToReplica } from '../../../engine/answers/recovery/replica-steps.ts';

const POLL_MS = 30 * SECOND;
/** After this long without a repair, machines that are still down are checked only hourly. */
const FREQUENT_POLLING_MS = HOUR;

export class Administrator {
  /** The time of the next check. */
  looksAt: SimMs = Infinity;
  repairedAt: SimMs = 0;
  /** Machines turned off by mistake and not yet noticed. */
  readonly overlooked = new Set<VmId>();
  /** Machines to fail over to their replicas, until their failure is repaired. */
  readonly #givenUp = new Set<VmId>();
  hasFailedOver = false;
  readonly #engine: Engine;
  readonly #wanted: readonly VmId[];

  /** `wanted`: the virtual machines that should run. */
  constructor(engine: Engine, wanted: readonly VmId[]) {
    this.#engine = engine;
    this.#wanted = wanted;
  }

  repaired(): void {
    this.looksAt = this.repairedAt = this.#engine.world.now;
  }

  /** Starts the failover. Returns a function to call when the failure is repaired. */
  failOver({ site, replicas }: FailoverDecision): () => void {
    const args = siteFailoverOf(this.#engine.world, site);
    if (args && this.#engine.order('failOverSite', args).ok) this.hasFailedOver = true;
    for (const vm of replicas) this.#givenUp.add(vm);
    if (replicas.length > 0) this.repaired();
    return () => replicas.forEach((vm) => this.#givenUp.delete(vm));
  }

  /**
   * Checks the machines that are down, and takes the steps of a recovery plan. Steps that risk data wait until nothing
   * is left to repair.
   */
  look(): void {
    const { world } = this.#engine;
    const down = this.#wanted.filter((id) => !isServing(world.vms[id]) && !this.overlooked.has(id));
    const isRepaired = Object.keys(world.faults).length === 0;
    const lastResortFor = lastResortsIn(world);
    for (const vm of down.map((id) => world.vms[id]).sort(largestFirst)) {
      if (this.#takesToReplica(vm.id)) continue;
      const blocker = blockerOf(world, vm);
      const action = actionFor(world, vm, blocker) ?? (isRepaired ? lastResortFor(vm, blocker) : null);
      if (action) this.#engine.order(action.name, action.args);
    }
    const pause = world.now - this.repairedAt < FREQUENT_POLLING_MS ? POLL_MS : FREQUENT_POLLING_MS;
    this.looksAt = down.length === 0 ? Infinity : world.now + pause;
  }

  #takesToReplica(vm: VmId): boolean {
    const step = this.#givenUp.has(vm) && stepToReplica(this.#engine.world, vm);
    if (!step) return false;
    this.hasFailedOver = true;
    return (
      step === 'turnOffVm'
        ? this.#engine.order(step, { vm })
        : this.#engine.order(step, { vm, point: 0, start: true })
    ).ok;
  }
}
