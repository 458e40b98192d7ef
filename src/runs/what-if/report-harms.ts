/** The worst facts of a history, for the head of its report. */
import type { Fact } from '../../domain/facts.ts';
import type { VmId } from '../../domain/ids.ts';
import { worstFirst } from '../../domain/importance.ts';
import { placeOf } from '../../domain/machines/disk-places.ts';
import { causeOf } from '../../domain/outages/causes.ts';
import { outageCause } from '../../domain/outages/outage-cause.ts';
import type { Harm } from '../../domain/outages/report.ts';
import { twinOf } from '../../domain/replica/disks.ts';
import { joinedLoss, losesAnything, type CopyLoss } from '../../domain/replication/loss.ts';
import type { SimMs } from '../../domain/units.ts';
import { rootOf } from '../../engine/answers/incident-list.ts';
import { explanationIn } from '../../engine/answers/outage-list.ts';
import { nameIn } from '../../engine/checks/names.ts';
import { factOf } from '../../engine/kernel/history.ts';
import type { World } from '../../engine/kernel/world.ts';
import { sumOf } from '../../format/numbers.ts';
import type { VmOutage } from './replay.ts';
import { warningsIn } from '../../engine/answers/diagnosis/warnings/warnings.ts';

/** In letters. A cause with more circumstances than this would not fit a headline. */
const LONGEST_CAUSE = 90;

export type Counted = VmOutage & { ms: SimMs };
type Lost = CopyLoss & { vms: readonly VmId[]; places?: string[] | undefined };
export type Loss = Lost & { fact?: Fact };

/** How long users have worked with a virtual machine since an instant. */
const workSince = ({ outages, vms, now }: World, vm: VmId, since: SimMs): SimMs => {
  const own = [...outages.past.filter((it) => it.vm === vm), vms[vm].outage ?? []].flat();
  const start = Math.max(since, outages.firstAvailable?.[vm] ?? 0);
  if (own.length === 0) return 0;
  return now - start - sumOf(own, ({ from, to }) => Math.max(0, (to ?? now) - Math.max(from, start)));
};

/** Where the disks are attached that only the other copy has. */
const placesLeft = (vm: World['vms'][string]) =>
  vm.replica?.machine.disks.filter((disk) => !twinOf(vm, disk)).map((disk) => placeOf(disk));

const lostBy = ({ kind, ids, data }: Fact, world: World): Lost | undefined => {
  const [vm, workLostMs] = [ids.vm!, Number(data?.workLostMs)];
  switch (kind) {
    case 'backupRestored':
      return { vms: [vm], workLostMs };
    case 'replicaFailedOver':
      return {
        vms: [vm],
        workLostMs,
        missingDisks: world.vms[vm].replica?.lastFailover?.missingDisks,
        places: placesLeft(world.vms[vm]),
      };
    case 'checkpointRestored': {
      const { checkpoints, checkpoint } = world.vms[vm];
      return {
        vms: [vm],
        workLostMs: workSince(world, vm, checkpoints.find(({ number }) => number === checkpoint)!.at),
      };
    }
    case 'copyMadeWritable': {
      const { luns, replication } = world.arrays[ids.array!];
      const vms = luns.flatMap((lun) => (replication?.skipped.includes(lun) ? [] : world.luns[lun].vms));
      return { vms, workLostMs, missingDisks: replication?.takenOver?.missingDisks };
    }
    case 'twoTruthsEnded': {
      const failover = Object.values(world.sites).find(
        (it) => it.failover?.twoTruths?.until === world.now,
      )?.failover;
      return failover ? { vms: failover.vms, workLostMs: world.now - failover.twoTruths!.since } : undefined;
    }
    default:
      return undefined;
  }
};

/** A failback finds the disks that the failover left behind. */
const forgetReturnedDisks = (losses: readonly Loss[], vm: World['vms'][string]): void => {
  for (const loss of losses) {
    if (loss.fact?.kind !== 'replicaFailedOver' || loss.vms[0] !== vm.id) continue;
    if (loss.places?.every((place) => vm.disks.some((disk) => placeOf(disk) === place)))
      loss.missingDisks = undefined;
  }
};

/** Call it in the instant of the event: the records keep only the last loss. */
export const noteLoss = (losses: Loss[], fact: Fact, world: World): void => {
  const lost = lostBy(fact, world);
  if (fact.kind === 'replicaFailedOver') forgetReturnedDisks(losses, world.vms[fact.ids.vm!]);
  if (lost) losses.push({ ...lost, fact });
  if (fact.kind !== 'replicaFailoverChanged' || fact.data!.what !== 'canceled') return;
  // The primary has its work again, and what was written to the replica is discarded.
  const undone = losses.findLast((it) => it.fact?.kind === 'replicaFailedOver' && it.vms[0] === fact.ids.vm);
  if (undone)
    Object.assign(undone, {
      fact,
      missingDisks: undefined,
      workLostMs: workSince(world, fact.ids.vm!, undone.fact!.at),
    });
};

/** The LUNs whose data are destroyed, with the virtual machines that still have their files there. */
export const destroyedIn = (world: World): Loss[] =>
  [
    ...Object.values(world.arrays).flatMap(({ dataLost, luns }) => (dataLost ? luns : [])),
    ...warningsIn(world).flatMap((it) => (it.kind === 'volumesLost' ? it.luns : [])),
  ]
    .map((lun) => world.luns[lun])
    .map(({ vms, name }) => ({ vms, workLostMs: 0, missingDisks: [name] }));

/** A harm, and the outages that it consists of, the longest first. */
type Found = Harm & { outages: readonly Counted[] };

const ofLosses = (world: World, losses: readonly Loss[]): Found[] => {
  const ranked = worstFirst(
    losses
      .filter((it) => losesAnything(it) && it.vms.length > 0)
      .map((it) => ({
        ...it,
        importance: 'workLost' as const,
        size: it.missingDisks ? Infinity : it.workLostMs,
      })),
  );
  if (ranked.length === 0) return [];
  const [{ importance, size, fact }] = ranked;
  const { workLostMs: ms, missingDisks } = joinedLoss(ranked);
  const names = [...new Set(ranked.flatMap(({ vms }) => vms))].map(nameIn(world));
  return [
    {
      importance,
      size,
      names,
      ms,
      missingDisks,
      at: fact?.at ?? world.now,
      event: fact?.id ?? 0,
      cause: '',
      isOpen: false,
      outages: [],
    },
  ];
};

/** `failures`: the unplanned outages, the longest first. */
export const harmsOf = (world: World, failures: readonly Counted[], losses: readonly Loss[]): Found[] => {
  const [nameOf, explain] = [nameIn(world), explanationIn(world)];
  const byCause = (some: readonly Counted[]) =>
    worstFirst(
      Array.from(
        Map.groupBy(some, (it) => rootOf(world.history, it)),
        ([event, outages]) => ({
          importance: 'outage' as const,
          size: sumOf(outages, ({ ms }) => ms),
          event,
          outages,
        }),
      ),
    );
  const told = (group: Pick<Found, 'importance' | 'size' | 'event' | 'outages'>): Found => {
    const { outages, event } = group;
    const explained = explain(outages[0]);
    const whole = outageCause(explained.chain, explained, nameOf)?.clause ?? '';
    return {
      ...group,
      names: [...new Set(outages.map(({ vm }) => vm))].map(nameOf),
      at: factOf(world.history, event)?.at ?? outages[0].from,
      ms: outages[0].ms,
      cause: whole.length > LONGEST_CAUSE ? causeOf(explained.chain, nameOf)!.text : whole,
      isOpen: outages.some(({ to }) => to === null),
    };
  };
  const open = failures.filter(({ to }) => to === null);
  const causes = byCause(open);
  const stillDown = causes.slice(0, 1).map(({ event }) => ({
    ...told({ importance: 'stillDown', size: open.length, event, outages: open }),
    ...(causes.some((it) => told(it).cause !== told(causes[0]).cause) && { cause: '' }),
  }));
  return worstFirst([...stillDown, ...ofLosses(world, losses), ...byCause(failures).slice(0, 2).map(told)]);
};
