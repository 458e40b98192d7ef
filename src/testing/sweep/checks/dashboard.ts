/**
 * Checks the blocks, strips, steps, paths and charts of Hosts, Virtual Machines and Storage against the engine's
 * records.
 */
import { vmMemoryMB } from '../../../simulation/domain/hosts/memory.ts';
import type { VmId } from '../../../simulation/domain/ids.ts';
import { isActive, isServing, vmHost } from '../../../simulation/domain/machines/vm-status.ts';
import { axisAt } from '../../../simulation/domain/outages/recent.ts';
import type { Host } from '../../../simulation/domain/records/hardware.ts';
import {
  MAX_PAST_OUTAGES,
  type Outage,
  type Vm,
} from '../../../simulation/domain/records/virtual-machines.ts';
import { same } from '../../../lib/same.ts';
import { CONTROLLERS } from '../../../simulation/domain/storage/controllers.ts';
import { pathsOf } from '../../../simulation/domain/storage/fabrics.ts';
import { HOUR, type SimMs } from '../../../simulation/domain/units.ts';
import { answer } from '../../../simulation/engine/answers/queries.ts';
import { openOutages } from '../../../simulation/engine/business/downtime.ts';
import type { Engine } from '../../../simulation/engine/engine.ts';
import { isServed, isStalled, reachesLun } from '../../../simulation/engine/hardware/lun-access.ts';
import { allEvents } from '../../../simulation/engine/kernel/history.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import type { Dice } from '../../../simulation/engine/testing/dice.ts';
import type { Block } from '../../../console/view-models/dashboard/blocks.ts';
import { capacityBlocks } from '../../../console/view-models/dashboard/capacity.ts';
import { vmCourse } from '../../../console/view-models/dashboard/course.ts';
import { hostBlocks } from '../../../console/view-models/dashboard/host-blocks.ts';
import { failureCard } from '../../../console/view-models/dashboard/host-card.ts';
import { vmNeeds } from '../../../console/view-models/dashboard/needs.ts';
import { pathsTo } from '../../../console/view-models/dashboard/paths.ts';
import { stripSpans } from '../../../console/view-models/dashboard/strips.ts';
import { consoleOf } from '../../../console/view-models/testing/datacenter.ts';
import { summaryCharts } from '../../../console/features/performance/summary-specs.ts';
import { formatMB } from '../../../lib/format/format.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import { lunRowsIn } from '../../../console/store/selectors/storage/lun-rows.ts';

export const drawnOf = (engine: Engine) => {
  const state = consoleOf(engine).state();
  const { hosts, vms, arrays } = state.tables;
  const older = new Map(
    answer(engine, 'recentDowntime', { of: 'machines', least: MAX_PAST_OUTAGES }).map(({ of, spans }) => [
      of,
      spans,
    ]),
  );
  return {
    hosts: Array.from(hosts.values(), (host) => ({
      id: host.id,
      ...hostBlocks(host, state),
      lost: host.power.kind === 'on' ? [] : failureCard(host, state).bars,
    })),
    machines: Array.from(vms.values(), (vm) => ({
      id: vm.id,
      spans: stripSpans([vm.id], state, older),
      course: vmCourse(vm, state),
      needs: vmNeeds(vm, state),
    })),
    luns: lunRowsIn(state).map((row) => ({
      id: row.id,
      spans: stripSpans(row.vms, state, older),
      paths: row.resiliency ? null : pathsTo(row, state),
    })),
    arrays: Array.from(arrays.values(), (array) => ({
      id: array.id,
      ...capacityBlocks(array, null, state.tables),
    })),
  };
};

export type Drawn = ReturnType<typeof drawnOf>;

type Statements = Record<string, boolean>;

const isSameSet = (a: readonly unknown[], b: readonly unknown[]): boolean =>
  same(a.map(String).sort(), b.map(String).sort());

const ofHost = ({ id, blocks, figure, lost }: Drawn['hosts'][number], engine: Engine): Statements => {
  const { world } = engine;
  const { vms, shells, power, ramMB } = world.hosts[id];
  const having = (...looks: Block['look'][]) => blocks.filter(({ look }) => looks.includes(look));
  const inMemory = having('plain', 'restarted', 'moving', 'failed');
  const freeMB = ramMB - sumOf([...inMemory, ...having('reserved')], ({ sizeMB }) => sizeMB);
  const died = allEvents(world.history).flatMap(({ kind, at, ids }) =>
    kind === 'vmDied' && at === power.since && ids.host === id ? ids.vm! : [],
  );
  return {
    'machines in the blocks': isSameSet(
      inMemory.map((block) => block.id),
      // A live migration keeps its reservation on a dead target until it detects the failure.
      power.kind === 'on' ? [...vms, ...shells] : [],
    ),
    'size of a block': inMemory.every(
      (block) =>
        shells.includes(block.id as VmId) ||
        block.sizeMB === vmMemoryMB(answer(engine, 'memory', { vm: block.id as VmId })!.assignedMB),
    ),
    'free memory beside the blocks':
      power.kind !== 'on' || figure === `${formatMB(Math.max(0, freeMB))} free`,
    'block of a machine that is down': having('failed', 'down', 'awaited').every(
      (block) => !isServing(world.vms[block.id]),
    ),
    'block of a restarted machine': having('restarted').every(
      (block) =>
        allEvents(world.history).findLast(({ kind, ids }) => kind === 'vmStarted' && ids.vm === block.id)?.ids
          .host === id ||
        allEvents(world.history).some(({ kind, ids }) => kind === 'guestStopError' && ids.vm === block.id),
    ),
    'machines that a host lost':
      power.kind === 'on' ||
      (lost.every(({ vm }) => died.includes(vm)) &&
        died.every((vm) => world.vms[vm]?.outage?.planned !== false || lost.some((bar) => bar.vm === vm))),
  };
};

const outagesOf = (vm: VmId, world: World): Outage[] => {
  const recent = world.outages.past.filter(({ to }) => to > world.now - HOUR);
  return [...recent, ...openOutages(world)].filter((one) => one.vm === vm);
};

const ofMachine = (
  { id, spans, course, needs }: Drawn['machines'][number],
  { world }: Engine,
): Statements => {
  const vm = world.vms[id];
  const outages = outagesOf(id, world);
  const last = outages.at(-1);
  const downSteps = course?.phases.filter(({ label }) => label !== 'Copy memory') ?? [];
  return {
    'strip of a machine': isSameSet(
      spans.map(({ from, to, kind }) => [from, to, kind === 'planned']),
      outages.map(({ from, to, planned }) => [from, to, planned]),
    ),
    'steps of an outage':
      !last ||
      last.to === null ||
      vm.migration !== null ||
      sumOf(downSteps, ({ ms }) => ms) === last.to - last.from,
    'steps in progress':
      (course?.elapsedMs !== undefined) ===
      (last?.to === null || (vm.migration !== null && world.migrations[vm.migration].endedAt === null)),
    'needs of a machine': [vmHost(vm.phase) ?? [], vm.luns]
      .flat()
      .every((needed) => needs.some((one) => one.id === needed)),
  };
};

const covers =
  (at: SimMs) =>
  ({ from, to }: Pick<Outage, 'from' | 'to'>) =>
    from <= at && at < (to ?? Infinity);

const ofLun = ({ id, spans, paths }: Drawn['luns'][number], { world }: Engine): Statements => {
  const lun = world.luns[id];
  const outages = lun.vms.flatMap((vm) => outagesOf(vm, world));
  const edges = [...outages, ...spans].flatMap(({ from, to }) => [from, to ?? world.now]);
  const hosts = (paths?.hosts ?? []).map((drawn, place) => {
    const own = paths!.wires[0].filter(({ from, turnsBack }) => from === place && !turnsBack);
    const host = world.hosts[drawn.id];
    return {
      host,
      used: own.filter(({ look }) => look === 'used').length,
      whole: own.filter(({ look }) => look === 'used' || look === 'idle').length,
    };
  });
  const worksOn = ({ id: host, vms }: Host) =>
    vms.some((vm) => lun.vms.includes(vm) && isServing(world.vms[vm])) &&
    reachesLun(world, host, lun) &&
    !isStalled(world, host, lun) &&
    !lun.frozen &&
    lun.access.every((it) => it.host !== host || it.how === 'direct');
  return {
    'strip of a LUN': edges.every((at) => outages.some(covers(at)) === spans.some(covers(at))),
    'whole paths':
      !isServed(world, lun) ||
      hosts.every(({ host, whole }) => whole === (reachesLun(world, host.id, lun) ? pathsOf(host).up : 0)),
    'path in use': hosts.every(({ host, used }) =>
      used > 0 ? reachesLun(world, host.id, lun) : !worksOn(host),
    ),
    'controller in use':
      paths?.wires[2].every(
        ({ from, look }) => look !== 'used' || (CONTROLLERS[from] === lun.controller && isServed(world, lun)),
      ) ?? true,
  };
};

const ofArray = ({ id, blocks, spareMB, about }: Drawn['arrays'][number], { world }: Engine): Statements => {
  const { luns, pool, capacityMB } = world.arrays[id];
  return {
    'blocks of an array': isSameSet(
      blocks.filter(({ look }) => look !== 'reserved').map((block) => [block.id, block.sizeMB]),
      luns.map((lun) => [lun, world.luns[lun].sizeMB * (world.luns[lun].inPool?.footprint ?? 1)]),
    ),
    'capacity of an array':
      pool !== undefined ||
      (about.startsWith(formatMB(capacityMB)) &&
        spareMB === Math.max(0, capacityMB - sumOf(blocks, ({ sizeMB }) => sizeMB))),
  };
};

/** Takes `drawn` as an argument so that a test can plant a mistake in it. */
export const untrueInDrawn = (drawn: Drawn, engine: Engine): string[] => {
  const judged = <T>(all: readonly T[], judge: (one: T, engine: Engine) => Statements) =>
    all.flatMap((one) =>
      Object.entries(judge(one, engine)).flatMap(([kind, holds]) =>
        holds ? [] : `${kind}: ${JSON.stringify(one)}`,
      ),
    );
  return [
    ...judged(drawn.hosts, ofHost),
    ...judged(drawn.machines, ofMachine),
    ...judged(drawn.luns, ofLun),
    ...judged(drawn.arrays, ofArray),
  ];
};

/** A machine's chart must show no load while it is off, and a failure for each unplanned outage. */
const untrueChart = (engine: Engine, { id, name, phase }: Vm): string[] => {
  const load = answer(engine, 'loadHistory', { of: id, period: 'hour', atChanges: true })!;
  const [{ rows }] = summaryCharts({ axis: axisAt(engine.world.now), load, series: [] });
  const whileOff =
    isActive(phase) || phase.since === engine.world.now
      ? []
      : rows.filter((_, i) => (rows[i + 1]?.at ?? Infinity) > phase.since);
  const failed = outagesOf(id, engine.world).filter(({ planned }) => !planned).length;
  const marked = sumOf(answer(engine, 'recentFailures', { of: id })!.failures, ({ outages }) => outages);
  return [
    ...(whileOff.some(({ values }) => values[0] > 0) ? [`load of a machine that is off: ${name}`] : []),
    ...(marked === failed
      ? []
      : [`failures in a chart: ${name} has had ${failed}, and ${marked} are marked`]),
  ];
};

export const untrueDashboard = (engine: Engine, dice: Dice): string[] => {
  const vm = dice.pick(
    Object.values(engine.world.vms).filter(({ outage, pastOutages }) => outage ?? pastOutages.length),
  );
  return [...untrueInDrawn(drawnOf(engine), engine), ...(vm ? untrueChart(engine, vm) : [])];
};
