/**
 * Finds the thing in the picture at which work waits for a virtual machine. It is the outermost thing that the engine's
 * diagnosis names: a switch, a site, an array or a pool, and otherwise the machine itself.
 */
import type { Blocker, Obstacle } from '../../../simulation/domain/diagnosis.ts';
import type { ArrayId, NetworkId, SiteId, VmId } from '../../../simulation/domain/ids.ts';
import type { Vm } from '../../../simulation/domain/records/virtual-machines.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { blockedIn, clusterDiagnosisIn } from '../../store/selectors/blocked.ts';
import { standsOn } from '../picture/moves.ts';
import { hitConditionOf } from '../picture/sites.ts';

export type Cause = NetworkId | SiteId | ArrayId | VmId;

type Instant = Pick<DatacenterState, 'tables' | 'diagnosis'>;

const arrayIn = (obstacle: Obstacle | null | undefined): ArrayId | undefined =>
  obstacle?.kind === 'array' || obstacle?.kind === 'pool' ? obstacle.array : undefined;

const storageOf = (blocker: Blocker | undefined, instant: Instant): ArrayId | undefined => {
  if (blocker?.kind === 'obstacle') return arrayIn(blocker.obstacle);
  return blocker?.kind === 'clusterStopped'
    ? arrayIn(clusterDiagnosisIn(instant, blocker.cluster)?.stop?.array)
    : undefined;
};

/** The machines that one disaster has hit share one wire: to the site if all of it is hit, or else to their storage. */
const lossCauseOf = (vm: Vm, { tables }: Instant): Cause | undefined => {
  const site = tables.hosts.get(standsOn(vm, tables))?.site;
  const array = tables.luns.get(vm.luns[0])?.array;
  const damage = array && tables.arrays.get(array)?.damage;
  if (site && tables.sites.get(site)?.down) return site;
  if (damage === 'destroyed') return array;
  return site && hitConditionOf(site, tables) ? site : damage ? array : undefined;
};

const blockerOf = (vm: Vm, instant: Instant): Blocker | undefined =>
  blockedIn(instant, vm.id)?.blocker ??
  instant.diagnosis.stalled.find(({ vms }) => vms.includes(vm.id))?.blocker;

export const flowCauseOf = (vm: Vm, instant: Instant): Cause => {
  const [{ tables }, blocker] = [instant, blockerOf(vm, instant)];
  if (vm.fromStore ?? vm.loss?.rebuild?.work) return vm.id;
  if (blocker?.kind === 'networkDown') return blocker.network;
  if (blocker?.kind === 'filesLost') return lossCauseOf(vm, instant) ?? vm.id;
  const array = storageOf(blocker, instant);
  const sites = [
    array && tables.arrays.get(array)?.site,
    blocker?.kind === 'site' && blocker.site,
    !array && tables.hosts.get(standsOn(vm, tables))?.site,
  ];
  return sites.find((id) => id && tables.sites.get(id)?.down) || (array ?? vm.id);
};
