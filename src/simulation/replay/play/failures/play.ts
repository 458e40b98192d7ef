/** The one function that says what a failure does to each service. It plays the engine's recovery plan. */
import type {
  DisasterImpact,
  MachineOutcome,
  ServiceOutcome,
  DisasterOutcome,
} from '../../../domain/backup/outcome.ts';
import { neededBy } from '../../../engine/answers/recovery/rebuild-order.ts';
import { presentServices } from '../../../engine/business/services/defined.ts';
import type { Scenario } from '../../../domain/scenario.ts';
import { isAssumed } from '../../../domain/setup/assumed.ts';
import { physicalControllersIn, virtualControllersIn } from '../../../engine/manage/recovery/controllers.ts';
import { isController } from '../../../engine/hardware/directory.ts';
import type { World } from '../../../engine/kernel/world.ts';
import { type ServiceRow, allowedFor } from '../../../domain/failures/judge.ts';
import type { DisasterOptions, PlayedDisaster } from '../../../engine/answers/recovery/play-disaster.ts';
import { fatesIn } from './copies.ts';
import { eventsSince } from '../../../engine/kernel/history.ts';
import { survivorsIn, type Survivors } from './steps/survivors.ts';
import { readRecovery } from './steps/steps.ts';
import { playStaged, hopelessIn } from './course.ts';
import type { Play, ServiceResult, DownReason } from '../../../domain/failures/outcome.ts';
import type { StagedFailure } from './cases.ts';
import type { VmId } from '../../../domain/ids.ts';
import { loadsAfterIn } from './load.ts';
import { rowsOf, OTHER_MACHINES } from '../../../domain/failures/rows.ts';
import { isServing } from '../../../domain/machines/vm-status.ts';
import { freeName } from '../../../domain/setup/free-name.ts';
import { type Strike, isEveryday, isOfRunbook } from '../../../domain/failures/strike.ts';
import { repairMsOf } from './everyday.ts';
import { downReasonsOf, unmovedReasonsOf } from './reasons.ts';
import { named } from '../../../engine/checks/names.ts';
import { ADDED_CONTROLLERS } from '../../../engine/build/servers.ts';

/** Setup and an import guess the role from a name, and invent a separate computer where the hosts need one. */
const guessedControllersIn = (
  world: World,
  { vms, servers = [], assumptions = [] }: Scenario,
): Set<string> => {
  const isInvented = assumptions.some(({ topic, answered }) => topic === 'directory' && !answered);
  const isGuess = (server: (typeof servers)[number]) =>
    isAssumed(server, 'name') || (isInvented && server.name === 'DC1');
  // A controller that a change has added for another site only copies the assumed one.
  const added = new Set(servers.some(isGuess) ? Object.values(ADDED_CONTROLLERS) : []);
  const names = {
    virtual: new Set(vms.flatMap((it) => (isAssumed(it, 'app') ? it.name : []))),
    physical: new Set(servers.flatMap((it) => (isGuess(it) || added.has(it.name) ? it.name : []))),
  };
  return new Set([
    ...virtualControllersIn(world).flatMap(({ id, name }) => (names.virtual.has(name) ? id : [])),
    ...physicalControllersIn(world).flatMap(({ id, name }) => (names.physical.has(name) ? id : [])),
  ]);
};

/** A service whose point is from before the break-in anyway, or that has none at all, loses no more. */
const earlierLossOf = (
  { lostWorkMs, worstLostWorkMs, unknown }: DisasterImpact,
  earlierMs: number | null,
): Pick<ServiceResult, 'earlierLostMs'> =>
  unknown || lostWorkMs === null || (earlierMs ?? Infinity) <= lostWorkMs
    ? {}
    : { earlierLostMs: earlierMs && Math.max(earlierMs, worstLostWorkMs!) };

/** What all cases on one world share. `needed` has the machines of each row, and `rest` names the row that is no service. */
export type Setting = {
  world: World;
  rows: readonly ServiceRow[];
  rest: string | null;
  needed: ReadonlyMap<string, ReadonlySet<VmId>>;
  guessed: ReadonlySet<string>;
  loadAfter: ReturnType<typeof loadsAfterIn>;
};

/** The running machines that belong to no service form a last row, with the targets of the datacenter. */
export const settingOf = (world: World, setup: Scenario): Setting => {
  const [rows, needed] = [rowsOf(setup), neededBy(world)];
  const served = new Set([...needed.values()].flatMap((vms) => [...vms]));
  const others = Object.values(world.vms).flatMap((vm) => (isServing(vm) && !served.has(vm.id) ? vm.id : []));
  const hasRest = others.length > 0 && !rows.some(({ isPlaceholder }) => isPlaceholder);
  const rest = hasRest ? freeName(OTHER_MACHINES, presentServices(world)) : null;
  if (rest !== null) {
    const { targets } = setup;
    rows.push({
      name: rest,
      allowed: allowedFor({}, targets),
      hasTargets: targets !== undefined,
      costPerHour: 0,
    });
    needed.set(rest, new Set(others));
  }
  return {
    world,
    rows,
    rest,
    needed,
    guessed: guessedControllersIn(world, setup),
    loadAfter: loadsAfterIn(world, setup),
  };
};

/** The row is down while any of its machines is, and loses the most that any of them loses. */
const asService = (name: string, all: readonly MachineOutcome[]): ServiceOutcome => {
  const machines = all.filter(({ isSpare }) => !isSpare);
  const worst = (key: 'downtimeMs' | 'lostWorkMs' | 'worstLostWorkMs') =>
    machines.some((it) => it[key] === null) ? null : machines.reduce((max, it) => Math.max(max, it[key]!), 0);
  const isSurelyLost = machines.some(({ lostWorkMs, unknown }) => lostWorkMs === null && !unknown);
  const unknown = isSurelyLost ? undefined : machines.find((it) => it.unknown)?.unknown;
  return {
    name,
    downtimeMs: worst('downtimeMs'),
    backAfterMs: worst('downtimeMs'),
    lostWorkMs: worst('lostWorkMs'),
    worstLostWorkMs: worst('worstLostWorkMs'),
    ...(unknown && { unknown }),
  };
};

type Waits = ReturnType<typeof readRecovery>;

/** Patching has no runbook. A service waits for the updates if one of its machines could not leave the host. */
const readPatching = (
  { world, needed }: Setting,
  { services }: DisasterOutcome,
  staying: readonly VmId[],
): Waits => ({
  steps: [],
  waits: new Map(
    services.flatMap(({ name, downtimeMs, awaited }) => {
      if (!downtimeMs) return [];
      const last = staying.find((vm) => (awaited ? vm === awaited.member : needed.get(name)!.has(vm)));
      return [
        [name, { waitsFor: last ? 'updates' : 'migration', lastMachine: last ? world.vms[last].name : null }],
      ];
    }),
  ),
});

/** Machines that wait for hardware overload nothing. */
const overloadsAfter = (
  { world, loadAfter, needed }: Setting,
  strike: Strike,
  { machines }: DisasterOutcome,
) => {
  const isTakenOver = machines.some(({ by }) => by === 'cluster' || by === 'failover');
  const { share = 0, vms = [] } = isTakenOver && strike.failure !== 'patching' ? loadAfter(strike) : {};
  return (service: string): Pick<ServiceResult, 'overload'> =>
    share > 1 && vms.some((vm) => needed.get(service)!.has(vm))
      ? { overload: { share, ms: repairMsOf(world, strike) } }
      : {};
};

const resultsOf = (
  setting: Setting,
  strike: Strike,
  outcome: DisasterOutcome,
  waits: Waits['waits'],
): ServiceResult[] => {
  const [{ world, rows, needed, guessed }, { machines, services, breakIn }] = [setting, outcome];
  const invented = physicalControllersIn(world).flatMap(({ id, name }) => (guessed.has(id) ? name : []));
  const impacts = new Map(services.map((it) => [it.name, it]));
  const overloadOf = overloadsAfter(setting, strike, outcome);
  const byLoss = Map.groupBy(machines, ({ worstLostWorkMs }) => worstLostWorkMs);
  return rows.map(({ name }) => {
    const { backAfterMs: downtimeMs, worstLostWorkMs: lostWorkMs, unknown } = impacts.get(name)!;
    const {
      waitsFor = downtimeMs === null ? 'staysDown' : 'nothing',
      lastMachine = null,
      needsDirectory,
    } = waits.get(name) ?? {};
    const losing = ((lostWorkMs && byLoss.get(lostWorkMs)) || []).flatMap(({ vm }) =>
      needed.get(name)!.has(vm) && !isController(world, vm) ? world.vms[vm].name : [],
    );
    return {
      downtimeMs,
      lostWorkMs,
      waitsFor: lostWorkMs === null ? 'noCopy' : waitsFor,
      lastMachine,
      ...(needsDirectory && { needsDirectory }),
      ...(losing.length > 0 && { losing }),
      // Only a server that nobody has entered keeps it down that long.
      ...(needsDirectory && invented.includes(lastMachine!) && { unknown: 'role' as const }),
      ...(unknown && { unknown }),
      ...(waitsFor !== 'hardware' && overloadOf(name)),
      ...(breakIn &&
        name in breakIn.lostWorkMs &&
        earlierLossOf(impacts.get(name)!, breakIn.lostWorkMs[name])),
    };
  });
};

/** `onPlayed` gets the engine's result, from which the play is read. */
type PlayOptions = Pick<DisasterOptions, 'copies'> & { onPlayed?: (played: PlayedDisaster) => void };

export const playFailure = (setting: Setting, failure: StagedFailure, options: PlayOptions = {}): Play => {
  const [{ world, rows, rest, needed, guessed }, { strike }] = [setting, failure];
  let survivors: Survivors = { ofVm: new Map(), ofServer: new Map(), tooShort: [] };
  let [waiting, reasons] = [[] as VmId[], [] as DownReason[]];
  const result = playStaged(world, failure, {
    guessed,
    copies: options.copies,
    onStruck: isEveryday(strike.failure) ? undefined : (struck) => (survivors = survivorsIn(struck)),
    onWaiting: (now, vms) => {
      waiting = vms;
      reasons = failure.fault
        ? downReasonsOf(now, vms)
        : unmovedReasonsOf(
            world,
            named(world, 'hosts', strike.subject!)!,
            vms.map((vm) => world.vms[vm]),
          );
    },
  });
  options.onPlayed?.(result);
  const { machines, services, copies, withoutCopy, directory, breakIn } = result.outcome;
  const ofRest =
    rest === null
      ? []
      : [
          asService(
            rest,
            machines.filter(({ vm }) => needed.get(rest)!.has(vm)),
          ),
        ];
  const outcome = { ...result.outcome, services: [...services, ...ofRest] };
  const events = eventsSince(result.world.history, world.nextFact);
  const { steps, waits } = failure.fault
    ? readRecovery({ ...result, ...failure, outcome, before: world, survivors, events, needed }, rows)
    : readPatching(setting, outcome, waiting);
  const stuck = new Set([...waiting, ...withoutCopy.map(({ vm }) => vm)]);
  const shown = services.filter(({ name }) => rows.some((row) => row.name === name));
  return {
    strike,
    services: resultsOf(setting, strike, outcome, waits),
    steps,
    hit: machines.flatMap(({ vm, downtimeMs, by, isSpare }) =>
      downtimeMs === 0
        ? []
        : {
            name: world.vms[vm].name,
            downtimeMs,
            by,
            isSpare,
            isStuck: stuck.has(vm) || downtimeMs === null,
          },
    ),
    reasons,
    withoutCopy: withoutCopy.flatMap(({ vm, unknown }) => (unknown ? [] : world.vms[vm].name)),
    isDirectoryLost: directory.isLost && !directory.unknown,
    unknown:
      [...shown, ...machines, ...withoutCopy, ...(directory.isLost ? [directory] : [])].find(
        (it) => it.unknown,
      )?.unknown ?? null,
    ...(hopelessIn(world, result.outcome, rows).length > 0 && { isHopeless: true }),
    ...(result.outcome.steps.length === 0 && { isAutomatic: true }),
    ...(breakIn && { breakIn: { beforeMs: breakIn.beforeMs, tooShort: survivors.tooShort } }),
    fates: copies.length > 0 || isOfRunbook(strike) ? fatesIn(world, copies) : {},
  };
};
