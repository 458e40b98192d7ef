/**
 * Warnings about two sites that have less protection although no fault is active: an unusable copy, or a witness on the
 * wrong side.
 */
import type { Warning } from '../../../../domain/diagnosis/warnings.ts';
import type { Fault } from '../../../../domain/faults.ts';
import type { NodeId } from '../../../../domain/ids.ts';
import { isApart } from '../../../../domain/sites/reach.ts';
import { votesOf } from '../../../cluster/quorum/quorum.ts';
import { witnessHolder, witnessVotes } from '../../../cluster/quorum/witness.ts';
import { mayFallBack, replicationLinkOf, sendsMBs } from '../../../hardware/array-pair.ts';
import { shareSiteOf } from '../../../hardware/sites.ts';
import type { ReadWorld } from '../../../kernel/context.ts';
import { allOf } from '../../../kernel/small-tables.ts';
import { stopsArray } from './in-the-way.ts';
import { warningOf } from './warning.ts';

type Source = ReadWorld['arrays'][string];

/** A copy that merely lags is still usable, and the fault that delays it is reported separately. */
export const lacksCopy = ({ replication }: Source): boolean =>
  replication !== null && (replication.suspended || replication.backlog.resyncMB > 0);

/** A site failover itself suspends replication and moves the disks, so it suppresses these warnings. */
const isFailingOver = (world: ReadWorld): boolean =>
  allOf(world.sites).some(({ failover }) => failover?.endedAt === null);

export const copyWarnings = (world: ReadWorld, source: Source): Warning[] => {
  if (!lacksCopy(source) || mayFallBack(world, source.id) || isFailingOver(world)) return [];
  const { id: array } = source;
  const { to, suspended: isSuspended, resyncLookAt, takenOver } = source.replication!;
  const until = sendsMBs(world, array) > 0 ? resyncLookAt : null;
  const isInTheWay = (fault: Fault) =>
    fault.kind === 'siteLinkLoss'
      ? fault.siteLink === replicationLinkOf(world, array).id
      : stopsArray(world, fault, to) || stopsArray(world, fault, array);
  const action = { name: 'resyncReplication', args: { array } } as const;
  const since = takenOver?.at ?? null;
  return [warningOf(world, { kind: 'noCopy', array, to, isSuspended, until }, { since, isInTheWay, action })];
};

/**
 * Warns if the witness is owned outside the site that has the disks. When the link is cut, a witness in a third
 * location stays with its owner, so that site would stop. A file share in that site fails on its owner, and saves the
 * site only if a node there opens it before the votes are counted.
 */
const ofWitness = (world: ReadWorld, it: ReadWorld['clusters'][string]): Warning[] => {
  const { id: cluster, component, coreGroup: group } = it;
  const holder = component !== null && witnessVotes(world, cluster) ? witnessHolder(world, cluster) : null;
  const hostOf = (node: NodeId) => world.hosts[world.nodes[node].host];
  if (holder === null) return [];
  const used = allOf(world.arrays).filter(({ luns }) =>
    luns.some((lun) => world.luns[lun].cluster === cluster && world.luns[lun].vms.length > 0),
  );
  if (used.length === 0 || !used.every((array) => isApart(array, hostOf(holder)))) return [];
  const site = used[0].site!;
  const shareSite = shareSiteOf(world, cluster);
  const isInside = shareSite !== null && it.nodes.some((node) => hostOf(node).site === shareSite);
  if (isInside && shareSite !== site) return [];
  const near = world.components[component!].members.filter((node) => hostOf(node).site === site);
  const isEnough = (hasWitness: boolean) => {
    const { votes, need } = votesOf(world, cluster, near, hasWitness);
    return votes >= need;
  };
  if (isEnough(false) || !isEnough(true) || world.nodes[holder].phase.kind !== 'active') return [];
  const usable = near.filter((node) => !world.nodes[node].paused);
  const to = usable.find((node) => !hostOf(node).maintenance) ?? usable.at(0);
  const action = to && ({ name: 'moveGroup', args: { group, to: hostOf(to).id } } as const);
  const finding = {
    kind: 'witnessAway',
    cluster,
    owner: hostOf(holder).id,
    site,
    ...(isInside && { isUnsure: isInside }),
  } as const;
  return [warningOf(world, finding, { since: null, action: action ?? null })];
};

/** Checks every cluster, because no single record shows this condition and so none is a suspect. */
export const siteWitnessWarnings = (world: ReadWorld): Warning[] =>
  allOf(world.siteLinks).every(({ cut }) => cut) || isFailingOver(world)
    ? []
    : allOf(world.clusters).flatMap((cluster) => ofWitness(world, cluster));
