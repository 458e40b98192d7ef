/** Compares what Connect shows of each guest with its phase, and with an actual ping in a copy. */
import { isLostAt, nextPingAt } from '../../../simulation/domain/connect/pings.ts';
import { guestAnswers } from '../../../simulation/domain/hosts/ping.ts';
import { isServing } from '../../../simulation/domain/machines/vm-status.ts';
import { pastStopsOf } from '../../../simulation/domain/outages/freezes.ts';
import type { Vm } from '../../../simulation/domain/records/virtual-machines.ts';
import { fork, type Engine } from '../../../simulation/engine/engine.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { guestIn } from '../../../simulation/engine/manage/machines/connect.ts';

const untrueOf = (world: World, vm: Vm): (string | false)[] => {
  const { screen, uptimeMs, bootedAt, pingGaps } = guestIn(world, vm.id);
  const replies = guestAnswers({ from: null, links: [] }, vm, (id) => world.hosts[id]);
  return [
    isLostAt(pingGaps, world.now) === replies &&
      `ping: ${vm.name} ${replies ? 'replies' : 'does not reply'}, unlike in Connect`,
    pingGaps.some(({ lost }) => lost < 1) && `ping: ${vm.name} has a gap without a lost ping`,
    isServing(vm) &&
      screen !== 'desktop' &&
      screen !== 'connectionLost' &&
      `screen: ${vm.name} is available, and shows ${screen}`,
    uptimeMs !== null &&
      (uptimeMs < 0 || uptimeMs > world.now - (bootedAt ?? 0)) &&
      `uptime: ${vm.name} has run for longer than since its boot`,
    isServing(vm) &&
      pastStopsOf(vm).length === 0 &&
      bootedAt === null &&
      !world.outages.firstAvailable?.[vm.id] &&
      (uptimeMs !== world.now || pingGaps.length > 0) &&
      `uptime: ${vm.name} had no outage, and Connect shows one`,
  ];
};

export const untrueGuests = (engine: Engine): string[] => {
  const copy = fork(engine);
  copy.runUntil(nextPingAt(copy.world.now));
  return Object.values(copy.world.vms).flatMap((vm) => untrueOf(copy.world, vm).flatMap((one) => one || []));
};
