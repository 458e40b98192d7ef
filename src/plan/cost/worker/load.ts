/** Calculates the processor load on the hosts that take machines over. */

import { vmsLackingCapacity } from '../../../simulation/domain/import/evidence.ts';
import { isActive } from '../../../simulation/domain/machines/vm-status.ts';
import type { Host } from '../../../simulation/domain/records/hardware.ts';
import type { Vm } from '../../../simulation/domain/records/virtual-machines.ts';
import type { FailureCase } from '../../risks/model/analysis.ts';
import { openDesign } from '../../../simulation/engine/business/figures/open-design.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import type { Testbed } from '../../risks/worker/testbed.ts';
import { assumes } from './invented.ts';

/** Returns the remaining hosts that take over a host's machines: those of its cluster, in the same site if possible. */
const takersOf = (left: readonly Host[], host: Host): Host[] => {
  const poolOf = ({ id, cluster, esx }: Host) => cluster ?? esx?.cluster ?? id;
  const nodes = left.filter((it) => poolOf(it) === poolOf(host));
  const near = nodes.filter(({ site }) => site === host.site);
  return near.length > 0 ? near : nodes;
};

const isLostIn = ({ sites }: World, { kind, hosts, faults }: FailureCase, { name, site }: Host): boolean =>
  kind === 'site'
    ? site === null || sites[site].name === faults[0].site
    : kind === 'host' && hosts.includes(name);

/**
 * Returns a function that gives the highest processor load, as a share of capacity, among the hosts that gain machines
 * in a failure case. Without a case, all hosts count.
 */
export const busyIn = ({ world, imported }: Pick<Testbed, 'world' | 'imported'>) => {
  const waiting = vmsLackingCapacity(imported?.evidence);
  // Only known loads count, because an assumed one must not cause a host purchase. The caveats name the load at which a
  // host would be needed.
  const isKnown = ({ load }: Vm) => load?.processors !== undefined || !assumes(imported, 'load');
  const running = openDesign(world).workloads.filter(({ id }) => {
    const vm = world.vms[id];
    return (isActive(vm.phase) || waiting.has(vm.name)) && isKnown(vm);
  });
  const hosts = Object.values(world.hosts);
  return (one?: FailureCase): number => {
    const left = hosts.filter((host) => host.power.kind === 'on' && !(one && isLostIn(world, one, host)));
    const takers = new Map(hosts.map((host) => [host.id, takersOf(left, host)]));
    const losesDisks = ({ luns }: Vm) =>
      one?.kind === 'array' &&
      luns.some((lun) => world.arrays[world.luns[lun].array].name === one.faults[0].array);
    const placed = running.map(({ id, processors }) => {
      const vm = world.vms[id];
      const own = losesDisks(vm) ? [] : takers.get(vm.lastHost)!;
      const on = own.length === 0 && vm.replica ? takers.get(vm.replica.host)! : own;
      return { processors, on, moves: !own.includes(world.hosts[vm.lastHost]) };
    });
    const shares = [...Map.groupBy(placed, ({ on }) => on.at(0)).values()]
      .filter((own) => own[0].on.length > 0 && (!one || own.some(({ moves }) => moves)))
      .map((own) => sumOf(own, (it) => it.processors) / sumOf(own[0].on, (it) => it.logicalCpus));
    return Math.max(0, ...shares);
  };
};
