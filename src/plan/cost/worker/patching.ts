/** Plays the restart of a host for updates. A cluster node is drained first. */

import { isServing } from '../../../simulation/domain/machines/vm-status.ts';
import type { Host } from '../../../simulation/domain/records/hardware.ts';
import { DAY, SECOND } from '../../../simulation/domain/units.ts';
import type { FailureCase, CaseCell } from '../../risks/model/analysis.ts';
import { accepts } from '../../../simulation/engine/answers/offers/refusal.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import { Branch } from '../../risks/worker/branch.ts';
import { withCauses } from '../../risks/worker/imported.ts';
import { isHighlyAvailable, unmovedReasonsOf } from '../../../simulation/replay/play/failures/reasons.ts';
import { clusterNameOf } from '../../risks/worker/single-cases.ts';
import type { Testbed } from '../../risks/worker/testbed.ts';

const POLL_MS = 10 * SECOND;

const empty = (branch: Branch, { id, name, node, esx, vms }: Host): void => {
  const { world } = branch;
  const runWhile = (isBusy: () => boolean) => {
    for (const until = world.now + DAY; isBusy() && world.now < until;) branch.runUntil(world.now + POLL_MS);
  };
  if (node !== null && accepts(world, 'evacuateNode', { host: id })) {
    branch.take({ at: world.now, do: 'evacuateNode', host: name });
    runWhile(() => world.hosts[id].evacuation !== null);
  }
  // The console has no maintenance mode for ESX, so each machine gets its own VMotion.
  for (const vm of esx ? vms : []) {
    const to = Object.values(world.hosts).find(
      (it) => it.esx && accepts(world, 'liveMigrate', { vm, to: it.id }),
    );
    if (to) branch.take({ at: world.now, do: 'liveMigrate', vm: world.vms[vm].name, to: to.name });
    runWhile(() => world.vms[vm].job !== null);
  }
  runWhile(() => branch.gapsAfter(world.now).some(({ of }) => vms.some((vm) => vm === of)));
};

/**
 * Plays patching one host. Machines that cannot leave count as staying down, because the updates are not simulated:
 * their duration is assumed.
 */
export const patch = (
  { world: before, chance, imported }: Testbed,
  host: Host,
): { failure: FailureCase; cell: CaseCell } => {
  const branch = new Branch(before, chance);
  const { world, orders, steps } = branch;
  const vms = host.vms.filter((id) => isServing(before.vms[id]));
  empty(branch, { ...host, vms });
  const gaps = Map.groupBy(branch.gapsAfter(before.now), ({ of }) => of);
  const machines = vms.flatMap((id) => {
    const vm = world.vms[id];
    const hasLeft = vm.lastHost !== host.id && isServing(vm);
    const downtimeMs = hasLeft ? sumOf(gaps.get(id) ?? [], ({ from, to }) => to! - from) : null;
    return downtimeMs === 0
      ? []
      : { name: vm.name, downtimeMs, isHighlyAvailable: isHighlyAvailable(world, vm) };
  });
  const staying = vms
    .map((id) => before.vms[id])
    .filter((vm) => machines.some(({ name, downtimeMs }) => name === vm.name && downtimeMs === null));
  const stays = staying.length > 0;
  if (stays && accepts(world, 'shutDownHost', { host: host.id }))
    branch.take({ at: world.now, do: 'shutDownHost', host: host.name });
  const moved = machines.length > 0 ? 'recovers' : 'unaffected';
  const failure: FailureCase = {
    kind: 'maintenance',
    subject: `${host.name} for updates`,
    hosts: [host.name],
    cluster: clusterNameOf(before, host),
    faults: [],
  };
  return {
    failure,
    cell: {
      verdict: stays ? 'down' : moved,
      orders,
      steps,
      failsAt: before.now,
      settledAt: world.now,
      endsAt: world.now,
      machines,
      applications: [],
      reasons: withCauses(unmovedReasonsOf(before, host, staying), imported?.evidence ?? [], failure),
      remark: null,
      caveats: [],
    },
  };
};
