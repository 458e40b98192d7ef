/** Hyper-V Replica between two groups of hosts: one flow for each direction, with the health of its worst replica. */
import type { HostId, SiteId } from '../../../simulation/domain/ids.ts';
import type { Vm } from '../../../simulation/domain/records/virtual-machines.ts';
import { formatCount } from '../../../lib/format/format.ts';
import type { Tables } from '../../store/datacenter-store.ts';
import { whereIs } from './moves.ts';
import {
  atRisk,
  failed,
  fine,
  halted,
  movingCondition,
  picturePartOf,
  type PartCondition,
  type PicturePart,
} from './part-state.ts';
import { isReplicaLost } from './replicas.ts';

/**
 * A flow leads from the copies that may run to the others. `isBack`: from the second group to the first. `sends`: the
 * flow has a direction, which it lacks between a failover and the reversal.
 */
export type ReplicaFlow = PicturePart & {
  isBack: boolean;
  sends: boolean;
  vms: Vm[];
  /** The `word` without the number of machines that it applies to. */
  shortWord: string;
};

const WORST_FIRST = [
  failed('Stopped'),
  failed('Critical'),
  atRisk('Two copies run'),
  halted('Removed'),
  halted('Not reversed'),
  atRisk('Warning'),
  movingCondition('Copying'),
  atRisk('Interrupted'),
  fine('Normal'),
];

/** Health stays Normal until a cycle is missed, even if the replica's host is off. */
const healthRankOf = ({ replica }: Vm, { hosts }: Tables): number => {
  const { mode, health, trouble, firstCopy } = replica!;
  if (mode === 'Replica') return trouble === 'twoCopies' ? 1 : trouble === 'removed' ? 2 : 3;
  if (health === 'Critical') return 0;
  if (health === 'Normal') return (hosts.get(replica!.host)?.power.kind ?? 'on') === 'on' ? 7 : 6;
  if (firstCopy?.step === 'exported') return 4;
  return trouble === 'firstCopy' || trouble === 'resynchronizing' ? 5 : 4;
};

/** Returns an index into `WORST_FIRST`. Nothing is sent while a disaster has taken either copy. */
const rankOf = (vm: Vm, tables: Tables): number =>
  vm.loss || isReplicaLost(vm, tables) ? 0 : 1 + healthRankOf(vm, tables);

const conditionOf = (vms: readonly Vm[], tables: Tables): PartCondition => {
  const worst = WORST_FIRST[rankOf(vms[0], tables)];
  const { length } = vms.filter((vm) => rankOf(vm, tables) === rankOf(vms[0], tables));
  return length === vms.length
    ? worst
    : { ...worst, word: `${worst.word} (${formatCount(length)} of ${formatCount(vms.length)})` };
};

/** Returns the flows between two groups of hosts. Each flow's `vms` are sorted worst first. */
export const flowsBetween = (
  tables: Tables,
  first: readonly HostId[],
  second: readonly HostId[],
): ReplicaFlow[] =>
  [false, true].flatMap((isBack) => {
    const [from, to] = isBack ? [second, first] : [first, second];
    const vms = [...tables.vms.values()]
      .filter((vm) => vm.replica && to.includes(vm.replica.host) && from.includes(whereIs(vm, tables)))
      .toSorted((a, b) => rankOf(a, tables) - rankOf(b, tables));
    if (vms.length === 0) return [];
    const sends = vms.some(({ replica }) => replica!.mode === 'Primary');
    return {
      ...picturePartOf(`replicas-of-${from[0]}`, 'link', 'Replication', conditionOf(vms, tables)),
      isBack,
      sends,
      shortWord: WORST_FIRST[rankOf(vms[0], tables)].word,
      vms,
    };
  });

const hostsIn = ({ hosts }: Tables, site: SiteId): HostId[] =>
  [...hosts.values()].flatMap((host) => (host.site === site ? host.id : []));

/** The flows that leave a site, each with the site at its other end. */
export const flowsFrom = (tables: Tables, site: SiteId) =>
  [...tables.sites.values()]
    .filter(({ id }) => id !== site)
    .flatMap((to) =>
      flowsBetween(tables, hostsIn(tables, site), hostsIn(tables, to.id)).flatMap((flow) =>
        flow.isBack ? [] : { ...flow, to },
      ),
    );

/**
 * Returns the virtual machines that a site failover switches to their replicas. A site with a replicated array fails
 * over the array instead, so it has none.
 */
export const siteReplicasIn = (tables: Tables, site: SiteId): Vm[] =>
  [...tables.arrays.values()].some((array) => array.site === site && array.replication)
    ? []
    : flowsFrom(tables, site)
        .flatMap(({ vms }) => vms)
        .filter(({ replica }) => replica!.mode === 'Primary');

/** The virtual machines that such a failover leaves in the site. */
export const unreplicatedIn = ({ vms, hosts }: Tables, site: SiteId): Vm[] =>
  [...vms.values()].filter((vm) => !vm.replica && !vm.testOf && hosts.get(vm.lastHost)?.site === site);

export const TO_REPLICAS = 'Fail over to replicas…';
