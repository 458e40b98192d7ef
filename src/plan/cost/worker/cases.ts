/** The single-failure cases behind each cell of the Cost table, taken from Risks. */

import { isLocalDisks } from '../../../simulation/domain/storage/local-disks.ts';
import type { FailureKind } from '../model/table.ts';
import type { FailureCase, CaseKind } from '../../risks/model/analysis.ts';
import { localDisksIn } from '../../../simulation/engine/business/figures/open-design.ts';
import { named } from '../../../simulation/engine/checks/names.ts';
import { poolOfHost } from '../../../simulation/engine/hardware/pools.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { realCases } from '../../risks/worker/imported.ts';
import { singleCases } from '../../risks/worker/single-cases.ts';
import type { Testbed } from '../../risks/worker/testbed.ts';

export type UnplannedFailureKind = Exclude<FailureKind, 'patching'>;

const KINDS: Record<UnplannedFailureKind, CaseKind[]> = {
  host: ['host'],
  switch: ['switch', 'adapter'],
  storage: ['array', 'drive', 'controller', 'path'],
  site: ['site'],
};

/**
 * Returns a key that equivalent cases share. Identically cabled hosts lose an adapter or path in the same way, so one
 * represents all.
 */
const likenessOf = (world: World, { kind, subject, hosts, faults }: FailureCase): string => {
  if (kind !== 'adapter' && kind !== 'path') return subject;
  const { cluster, site, fabric, nics, pathsLost, vms } = named(world, 'hosts', hosts[0])!;
  const ports = nics.map(({ network, link }) => [network, link]);
  const machines = new Set(vms.map((id) => world.vms[id].group === null));
  return JSON.stringify([kind, faults[0].network, cluster, site, fabric, ports, pathsLost, ...machines]);
};

/** Extends a drive failure to all drives of that pool server. */
const withAllDrives = (world: World, one: FailureCase): FailureCase => {
  const host = named(world, 'hosts', one.hosts[0])!;
  const { drives } = poolOfHost(world, host.id)!.pool!.servers.find((it) => it.host === host.id)!;
  return {
    ...one,
    subject: `the drives of ${host.name}`,
    faults: Array.from({ length: drives }, () => one.faults[0]),
  };
};

export const isOfLocalDisks = (world: World, { faults: [{ array }] }: FailureCase): boolean =>
  array !== undefined && isLocalDisks(named(world, 'arrays', String(array))!);

export const casesOf = ({ world, imported }: Testbed, kind: UnplannedFailureKind): FailureCase[] => {
  const local = localDisksIn(world);
  const isPartOfLocalDisks = (one: FailureCase) =>
    one.kind === 'path'
      ? local.has(named(world, 'hosts', one.hosts[0])!.id)
      : one.kind === 'controller' && isOfLocalDisks(world, one);
  // A mirror and further sites are not simulated, but they can only shorten an outage.
  const evidence = imported?.evidence.filter(
    ({ topic }) => topic !== 'mirrored' && topic !== 'several-sites',
  );
  const all = realCases(singleCases(world).cases, world, evidence).cases.filter(
    (one) => KINDS[kind].includes(one.kind) && !isPartOfLocalDisks(one),
  );
  return Array.from(Map.groupBy(all, (one) => likenessOf(world, one)).values(), ([one]) => {
    if (one.kind === 'drive') return withAllDrives(world, one);
    // An array is repaired with its data. A host's own disks are replaced.
    const isDestroyed = one.kind === 'array' && isOfLocalDisks(world, one);
    return isDestroyed ? { ...one, faults: [{ ...one.faults[0], fault: 'arrayDestroyed' }] } : one;
  });
};
