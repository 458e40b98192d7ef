/** The virtual machines that the loss of a host would leave down, and why, from the diagnosis of that loss. */
import type { Blocker } from '../../domain/diagnosis.ts';
import type { ClusterId, HostId, VmId } from '../../domain/ids.ts';
import { atOnce } from '../../domain/slices.ts';
import { diagnose } from '../../engine/answers/diagnosis/diagnose.ts';
import { afterLossOf } from '../../engine/answers/forecast/tolerance.ts';
import type { World } from '../../engine/kernel/world.ts';
import { factOf } from '../../engine/kernel/history.ts';

const endingOf = (it: Blocker, hasOtherSite: boolean): string => {
  if (it.kind === 'noOwner' && it.owners.some(({ why }) => why === 'paused')) return '';
  if (
    it.kind === 'site' ||
    it.kind === 'noOwner' ||
    (it.kind === 'obstacle' && it.obstacle.kind === 'otherSite')
  )
    return hasOtherSite ? 'because the storage does not fail over to the other site automatically' : '';

  if (it.kind === 'noLink') return 'because they would restart on a host that users cannot reach';
  if (it.kind === 'obstacle')
    return it.obstacle.kind === 'memory'
      ? 'for lack of memory'
      : it.obstacle.kind === 'pool'
        ? 'because the storage goes offline'
        : '';
  return it.kind === 'wrongOwner' || it.kind === 'idle' ? 'until an administrator steps in' : '';
};

/** `ending` can follow "will stay down", and is empty if their reasons differ. `isMisplaced`: they end up on a node without room. */
export const strandedBy = (
  world: World,
  cluster: ClusterId,
  hosts: readonly HostId[],
): { vms: VmId[]; ending: string; isMisplaced: boolean } => {
  const isNew = (vm: VmId) => world.vms[vm]?.group && !world.vms[vm].outage;
  const afterward = hosts.map((host) => atOnce(afterLossOf(world, cluster, [host])));
  const blocked = afterward
    .flatMap((it) => diagnose(it).machines)
    .filter(({ vms, blocker }) => blocker.kind !== 'stopped' && vms.some(isNew));
  const sites = new Set(
    Object.values(world.hosts)
      .filter((it) => it.cluster === cluster && it.power.kind === 'on')
      .map(({ site }) => site),
  );
  const endings = [
    ...new Set(
      blocked.map(({ blocker }) =>
        endingOf(blocker, sites.size > 1 && !Object.values(world.arrays).some(({ down }) => down)),
      ),
    ),
  ];
  const stranded = blocked.flatMap(({ vms }) => vms.filter(isNew));
  const isOfStorage = (vm: VmId) =>
    world.vms[vm].lastHost !== hosts[0] &&
    ['vmVolumeLost', 'vmPausedWithoutStorage'].includes(
      factOf(afterward[0].history, afterward[0].vms[vm].outage?.because ?? 0)?.kind ?? '',
    );
  return {
    vms: stranded,
    ending:
      (endings.length === 1 && endings[0]) ||
      (hosts.length === 1 && stranded.length > 0 && stranded.every(isOfStorage)
        ? 'because no other node could take over their shared volume'
        : ''),
    isMisplaced:
      blocked.length > 0 &&
      blocked.every(({ blocker }) => blocker.kind === 'wrongOwner' && blocker.lacksMemory),
  };
};
