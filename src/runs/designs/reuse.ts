/** The ways to build a recipe from owned hosts, arrays and drives. What they lack is bought. */

import { type Design, devicesOf } from '../../domain/money/designs.ts';
import type { Host } from '../../domain/records/hardware.ts';
import type { Scenario } from '../../domain/scenario.ts';
import { isLocalDisks } from '../../domain/storage/local-disks.ts';
import type { Reused } from '../../domain/targets/table.ts';
import type { World } from '../../engine/kernel/world.ts';
import { sumOf } from '../../format/numbers.ts';
import { type Machine, machinesIn } from './machines.ts';
import { type builderFor, marketIn, type Parts, type Recipe } from './new-designs.ts';
import { type Group, groupOf, type Market, mostHosts, type Wanted } from './sizing.ts';

type Need = { machines: readonly Machine[]; market: Market };

/** Each size of host costs some builds. */
const MOST_SIZES = 3;

/** With the fewest hosts that can be upgraded to do, with one more, and with the fewest that do as they are. */
const groupsLike = (
  like: Host,
  fit: readonly Host[],
  wanted: Wanted,
  { machines, market }: Need,
): Group[] => {
  const [isCluster, found] = [wanted.storage !== 'local', [] as Group[]];
  for (
    let count = isCluster ? 2 : 1;
    count <= Math.min(2 * fit.length, mostHosts(wanted, market));
    count += 1
  ) {
    const group = groupOf(machines, { count, isCluster, like }, market);
    if (!group) continue;
    const present = fit
      .slice(0, count * (wanted.sites ?? 1))
      .map(({ name, model, cpu, logicalCpus, ramMB }) => ({
        name,
        model,
        cpu,
        logicalCpus,
        ramMB: Math.max(ramMB, 1_024 * group.ramGB),
      }));
    // A further host is sized by the need, however large the owned ones are.
    const added = groupOf(machines, { count, isCluster }, market) ?? group;
    const isEnough = 1_024 * group.ramGB <= like.ramMB;
    if (isEnough || found.length < 2) found.push({ ...added, present });
    if (isEnough) break;
  }
  return found;
};

/** Hosts are taken in the order of `stock`, those of the size itself before larger ones. The last choice is to buy all. */
export const choicesFrom = (stock: readonly Host[], wanted: Wanted, need: Need): (Group | undefined)[] => {
  const sizes = [
    ...Map.groupBy(stock, ({ logicalCpus, ramMB, cpu }) =>
      [logicalCpus, ramMB, cpu.vendor, cpu.family].join(),
    ).values(),
  ];
  const groups = sizes
    .toSorted((a, b) => b.length - a.length)
    .slice(0, MOST_SIZES)
    .flatMap((alike) => {
      const [like] = alike;
      const larger = stock.filter(
        ({ logicalCpus, cpu }) =>
          logicalCpus >= like.logicalCpus && (wanted.storage === 'local' || cpu.family === like.cpu.family),
      );
      return groupsLike(like, [...new Set([...alike, ...larger])], wanted, need);
    });
  return [...groups, undefined];
};

const storageOf = (world: World, owned: Design) => {
  const arrays = devicesOf(owned)
    .toSorted((a, b) => +(a.holds !== 'machines') - +(b.holds !== 'machines'))
    .map(({ id }) => world.arrays[id])
    .filter((it) => !isLocalDisks(it));
  const pool = owned.arrays.map(({ id }) => world.arrays[id].pool).find((it) => it?.media === 'flash');
  const fabric = Object.values(world.hosts).find((it) => it.fabric !== 'pool')?.fabric;
  const drives = sumOf(pool?.servers ?? [], (it) => it.drives);
  const pairsIn = (file: Scenario) =>
    file.arrays
      .filter((it) => !it.pool && !isLocalDisks(it))
      .flatMap((made, i) => (arrays.at(i)?.model === made.model ? { made, had: arrays[i] } : []));
  return {
    draftFor: (group: Group | undefined): Parts['draft'] => ({
      ...(fabric &&
        arrays
          .map(({ model, disks, writeMBs, readMBs, iops }) => ({
            fabric,
            array: { model, disks, writeMBs, readMBs, iops },
          }))
          .at(0)),
      ...(pool && {
        pool: {
          driveGB: pool.driveGB,
          drives: group?.hosts.length === pool.servers.length ? pool.servers[0].drives : 0,
        },
      }),
    }),
    finish: (file: Scenario) => {
      for (const { made, had } of pairsIn(file))
        made.capacityMB = Math.max(made.capacityMB ?? 0, had.capacityMB);
      // Two sites that manage with a domain controller elsewhere need no further one.
      if (
        file.sites &&
        owned.sites > 1 &&
        Object.values(world.servers).some(({ vm, site }) => vm === null && site === null)
      )
        file.servers = file.servers!.slice(0, -1).map((it) => ({ ...it, site: undefined }));
      // An owned site stays as far away as it is.
      for (const link of file.siteLinks ?? []) link.km = Object.values(world.siteLinks).at(0)?.km ?? link.km;
    },
    reusedIn: (file: Scenario) => ({
      arrays: pairsIn(file).length,
      drives: file.arrays.some((it) => it.pool && it.pool.driveGB === pool?.driveGB) ? drives : 0,
    }),
  };
};

/** Returns a function that builds a recipe in each way that uses something of what is `owned`. */
export const reuserFor = (world: World, owned: Design, build: ReturnType<typeof builderFor>) => {
  const need = { machines: machinesIn(world, undefined).flat(), market: marketIn(world) };
  const stock = owned.pools.flatMap(({ hosts }) =>
    hosts.flatMap(({ id }) => (id in world.hosts ? world.hosts[id] : [])),
  );
  const { draftFor, finish, reusedIn } = storageOf(world, owned);
  const isAway = ({ site }: Host) => Number(site !== stock[0].site);
  const without = (taken: Group['present'] = []) =>
    stock
      .filter(({ name }) => !taken.some((it) => it.name === name))
      .toSorted((a, b) => isAway(b) - isAway(a));
  return function* (recipe: Recipe): Generator<{ file: Scenario; reuses: Reused }> {
    const hasReplicas = recipe.copy === 'standby' || recipe.copy === 'replica';
    for (const hosts of choicesFrom(stock, recipe, need))
      for (const copies of hasReplicas
        ? choicesFrom(without(hosts?.present), { storage: 'local' }, need)
        : [undefined]) {
        const file = build(recipe, {
          hosts: [hosts],
          copies: [copies],
          draft: { ...draftFor(hosts), reserved: stock },
          finish,
        });
        if ('reason' in file) continue;
        const names = file.hosts.flatMap(({ name }) => (stock.some((it) => it.name === name) ? name : []));
        const reuses = { hosts: names, ...reusedIn(file) };
        if (names.length + reuses.arrays > 0) yield { file, reuses };
      }
  };
};
