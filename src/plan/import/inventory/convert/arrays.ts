/** Puts the LUNs of all clusters on arrays. No inventory lists arrays, so their number is an assumption. */
import { nameKey } from '../../../../simulation/domain/names.ts';
import { STORAGE } from '../../../../simulation/domain/new-datacenter/values.ts';
import { LOCAL_DISKS } from '../../../../simulation/domain/storage/local-disks.ts';
import { FreeNames } from '../../../../simulation/domain/text/free-names.ts';
import { formatQuantity } from '../../../../lib/format/format.ts';
import { LIMITS } from '../../../../simulation/scenario/limits.ts';
import type { ConversionContext } from './machines.ts';
import type { DatacenterPart } from './parts.ts';
import { addPool } from './pool.ts';
import type { ConvertedLun } from './storage.ts';

type Stored = { part: DatacenterPart; luns: ConvertedLun[] };
type ArrayKey = (lun: ConvertedLun, part: number) => unknown;

/**
 * Suggests the array of a volume for which no file gives vendor and model. LUN identifiers of one array share a
 * prefix: the vendor and part of the serial number. Its length varies by vendor, so this errs toward one array. An NFS
 * address begins with its server.
 */
const addressOf = ({ source }: ConvertedLun): string | undefined =>
  (source?.kind === 'nfs' ? /^[^\s:/,]+/ : /^(naa|eui)\.[\da-f]{12}/).exec(
    source?.address?.toLowerCase() ?? '',
  )?.[0];

/** Returns for each part the first part with which it shares a volume, directly or through others. */
const leadersOf = (all: readonly Stored[]): number[] => {
  let leaders = [...all.keys()];
  const firstUser = new Map<object, number>();
  for (const [i, { luns }] of all.entries())
    for (const source of luns.flatMap((it) => (it.pool ? [] : (it.source ?? [])))) {
      const [own, other] = [leaders[i], leaders[firstUser.get(source) ?? i]];
      if (own !== other)
        leaders = leaders.map((it) => (it === Math.max(own, other) ? Math.min(own, other) : it));
      firstUser.set(source, firstUser.get(source) ?? i);
    }
  return leaders;
};

const grouped = (all: readonly Stored[], keyOf: ArrayKey) => [
  ...Map.groupBy(
    all.flatMap(({ part, luns }, i) => luns.map((made) => ({ ...made, part, key: keyOf(made, i) }))),
    ({ key }) => key,
  ).values(),
];

/** Returns the ways to assign the volumes whose array no file names. The first is suggested. */
const groupingsOf = (all: readonly Stored[]): Record<'clusters' | 'one' | 'addresses', ArrayKey> => {
  const leaders = leadersOf(all);
  const paths = all.flatMap(({ part }) => part.group.hosts.flatMap((it) => it.paths));
  const models = new Map(paths.map(({ volume, array }) => [nameKey(volume), array]));
  const modelOf = (lun: ConvertedLun) => models.get(nameKey(lun.source?.name ?? ''));
  const [named, addressed] = [modelOf, addressOf].map((of) =>
    all.map(({ luns }) => luns.map(of).find(Boolean)),
  );
  const ofCluster = (i: number) => named[i] ?? addressed[leaders[i]] ?? addressed[i] ?? leaders[i];
  return {
    clusters: (lun, i) => modelOf(lun) ?? ofCluster(i),
    one: (lun, i) => modelOf(lun) ?? named[i] ?? named.find(Boolean),
    addresses: (lun, i) => modelOf(lun) ?? addressOf(lun) ?? ofCluster(i),
  };
};

const GROUPING_TEXTS = { clusters: '', one: ', shared by the clusters', addresses: ', one for each address' };

/** Asks for the number of arrays, if the ways to assign the volumes differ in it. */
const chosenGrouping = (all: readonly Stored[], { notes }: ConversionContext): ArrayKey => {
  const groupings = groupingsOf(all);
  const shared = all.map(({ part, luns }) => ({ part, luns: luns.filter((it) => !it.pool && !it.inside) }));
  const ways = (['clusters', 'one', 'addresses'] as const)
    .map((key) => ({ key, count: grouped(shared, groupings[key]).length }))
    .filter(({ count }, i, own) => own.findIndex((it) => it.count === count) === i && count <= LIMITS.arrays);
  const options = ways.map(
    ({ key, count }) => [key, formatQuantity(count, 'array') + GROUPING_TEXTS[key]] as const,
  );
  const suggestion = ways.at(0)?.key ?? 'one';
  return groupings[notes.option('arrays', { options, suggestion }, ways.length > 1)];
};

export const convertArrays = (all: readonly Stored[], context: ConversionContext) => {
  const arrayOf = chosenGrouping(all, context);
  const likely: ArrayKey = (lun, i) => (lun.pool ? `pool ${i}` : arrayOf(lun, i));
  const groups = [grouped(all, (lun, i) => lun.inside ?? likely(lun, i)), grouped(all, likely)].find(
    (it) => it.length <= LIMITS.arrays && it.every(({ length }) => length <= LIMITS.luns),
  );
  const [names, { array }] = [new FreeNames('Array'), STORAGE[context.settings.array]];
  const controllers = context.settings.paths === 'two' ? 2 : 1;
  let number = 0;
  return (groups ?? grouped(all, (_, i) => i)).map((luns) => {
    const { pool, part, inside } = luns.find((it) => it.pool) ?? luns[0];
    const isLocal = inside && luns.every((it) => it.inside === inside);
    if (!isLocal && luns.some((it) => it.inside)) context.notes.assume('local-storage');
    const name = isLocal
      ? names.take(`${inside.name}-DISKS`)
      : pool
        ? addPool(pool, part, (title) => names.take(title), context)
        : `ARRAY${(number += 1)}`;
    return {
      ...array,
      ...(isLocal && { model: LOCAL_DISKS }),
      name,
      raid: 'RAID-10',
      controllers,
      luns: luns.map(({ lun }) => lun),
    };
  });
};
