/**
 * Overview, lists, stage, report and PowerShell agree with the engine, and so with each other, on the state of each host
 * and virtual machine. The intended differences are listed here, each with its reason.
 */
import type { HostReading, VmReading } from '../../../simulation/domain/terms/console-status.ts';
import { isProblem } from '../../../simulation/domain/diagnosis.ts';
import type { Host } from '../../../simulation/domain/records/hardware.ts';
import type { Vm, VmPhase } from '../../../simulation/domain/records/virtual-machines.ts';
import { isServing, vmHost } from '../../../simulation/domain/machines/vm-status.ts';
import { blockerOf } from '../../../simulation/engine/answers/diagnosis/machines.ts';
import { answer } from '../../../simulation/engine/answers/queries.ts';
import { frozenIn } from '../../../simulation/engine/checks/stalls.ts';
import type { Engine } from '../../../simulation/engine/engine.ts';
import { reachesLun } from '../../../simulation/engine/hardware/lun-access.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { diceOf } from '../../../simulation/engine/testing/dice.ts';
import type { History } from '../../../simulation/engine/testing/random-history.ts';
import { downIn } from '../../../console/view-models/outages/down.ts';
import { hostAppearance } from '../../../console/view-models/picture/host-rows.ts';
import { marksOn } from '../../../console/view-models/picture/marks.ts';
import { standsOn } from '../../../console/view-models/picture/moves.ts';
import { tileAppearance } from '../../../console/view-models/picture/tile-appearance.ts';
import { consoleOf } from '../../../console/view-models/testing/datacenter.ts';
import { statusAppearance } from '../../../console/view-models/vm-status-appearance.ts';
import { EVERYTHING } from '../../../present/views/picture/framing.ts';
import { accessText } from '../../../console/features/storage/lun-columns.tsx';
import { hyperVState } from '../../../powershell/hyper-v/objects/machine.ts';
import { hostRows } from '../../../console/store/selectors/hosts/host-rows.ts';
import { lunRows } from '../../../console/store/selectors/storage/lun-rows.ts';
import type { VmCondition } from '../../../console/store/selectors/vms/vm-condition.ts';
import { vmRows, type VmRow } from '../../../console/store/selectors/vms/vm-rows.ts';
import type { Status } from '../../../console/ui/controls/status-badge.tsx';
import { untrueInReport } from './reports.ts';
import { says } from '../phrases.ts';
import { stagePanelsOf } from '../../../present/views/picture/panels.ts';

const withId = <T extends { id: string }>(all: readonly T[], id: string) => all.find((one) => one.id === id);

/** Returns what each view shows of each object. The stage omits hosts that it has no space for. */
export const shownOf = (engine: Engine) => {
  const lab = consoleOf(engine);
  const state = lab.state();
  const view = { camera: EVERYTHING, selected: null, newsSince: Infinity, isLive: true };
  const rows = stagePanelsOf({ state, outage: null }, view).flatMap((it) => it.rows);
  const servers = rows.map(({ id, look }) => ({ id, state: look.state }));
  const onStage = rows.flatMap(({ id: host, tiles }) =>
    tiles.flatMap((it) => (it.kind === 'tile' ? { id: it.id, state: it.look.state, host } : [])),
  );
  const vmReadings: VmReading[] = answer(engine, 'vmStatuses', {});
  const hostReadings: HostReading[] = answer(engine, 'hostStatuses', {});
  const down = downIn(state);
  const machines = vmRows(lab.store).map((row) => {
    const vm = state.tables.vms.get(row.id)!;
    return {
      row,
      list: statusAppearance(row, state),
      tile: { ...tileAppearance(vm, state), host: standsOn(vm, state.tables), marks: marksOn(vm.id, state) },
      isCountedDown: down.includes(vm),
      stage: withId(onStage, vm.id),
      cmdlet: withId(vmReadings, vm.id)!,
    };
  });
  const hosts = hostRows(lab.store).map((row) => ({
    row,
    // Without a time, as in the picture of many hosts. The stage passes the time, like the picture of a few.
    picture: hostAppearance(state.tables.hosts.get(row.id)!, state, null),
    stage: withId(servers, row.id),
    cmdlet: withId(hostReadings, row.id)!,
  }));
  return { machines, hosts, luns: lunRows(lab.store).map((row) => ({ ...row, access: accessText(row) })) };
};

export type Shown = ReturnType<typeof shownOf>;
type ShownVm = Shown['machines'][number];
type ShownHost = Shown['hosts'][number];

/** Returns a message for each statement that does not hold. `statements` is keyed by kind. */
const untrue = (statements: Record<string, boolean>, sentence: () => string): string[] =>
  Object.entries(statements).flatMap(([kind, holds]) => (holds ? [] : `${kind}: ${sentence()}`));

// -------------------------------------------------------------------------------------------- virtual machines

/** What a user understands from a color and a word. */
type Impression = 'up' | 'frozen' | 'warned' | 'down' | 'moving' | 'stopped';

const IMPRESSIONS: Partial<Record<Status, Impression>> = {
  ok: 'up',
  good: 'up',
  running: 'up',
  warning: 'warned',
  error: 'down',
  busy: 'moving',
  stopped: 'stopped',
  saved: 'stopped',
  paused: 'stopped',
};

const impressionOf = (tone: Status, word: string) =>
  word === 'I/O paused' || word === 'Frozen' ? 'frozen' : IMPRESSIONS[tone];

const EXPECTED: Record<VmCondition, readonly (Impression | undefined)[]> = {
  available: ['up'],
  frozen: ['frozen'],
  failed: ['down'],
  recovering: ['moving', 'down'],
  changing: ['moving', 'stopped'],
  stopped: ['stopped'],
};

type Case = { vm: Vm; world: World; shown: ShownVm };
type Difference = {
  reason: string;
  views: readonly ('tile' | 'list')[];
  shows: Impression;
  of: readonly VmCondition[];
  when: (one: Case) => boolean;
};

const groupOf = ({ vm, world }: Case) => (vm.group === null ? undefined : world.groups[vm.group]);

const VM_DIFFERENCES: readonly Difference[] = [
  {
    reason:
      'A machine without files shows the progress of its restore or reinstallation, or its place in the queue.',
    views: ['tile', 'list'],
    shows: 'moving',
    of: ['failed', 'stopped'],
    when: ({ vm }) => vm.loss?.rebuild !== undefined,
  },
  {
    reason: 'A migration, or work on its files, is shown with its progress, whether or not the machine runs.',
    views: ['tile', 'list'],
    shows: 'moving',
    of: ['available', 'stopped'],
    when: ({ vm }) => Boolean(vm.migration ?? vm.move ?? vm.fileWork ?? vm.backupWork) || Boolean(vm.queued),
  },
  {
    reason: 'The picture shows a saved machine on its way with its group. The list has its status.',
    views: ['tile'],
    shows: 'moving',
    of: ['stopped'],
    when: (one) => (groupOf(one)?.work.kind ?? 'none') !== 'none',
  },
  {
    reason: 'The picture marks a fault that has not taken the machine down. VMM has no status for that.',
    views: ['tile'],
    shows: 'warned',
    of: ['available', 'changing', 'stopped'],
    when: ({ shown }) => shown.tile.marks.length > 0,
  },
  {
    reason: 'The cluster calls every group of an isolated node Unmonitored, whatever its machine does.',
    views: ['tile', 'list'],
    shows: 'warned',
    of: ['available', 'changing', 'stopped'],
    when: (one) => Boolean(groupOf(one)?.unmonitored?.until),
  },
  {
    reason:
      'The list keeps the status of a failed resource or a silent host, also when nothing is in the way.',
    views: ['list'],
    shows: 'down',
    of: ['changing', 'stopped'],
    when: ({ shown: { row } }) => row.status === 'Failed' || row.status === 'Host Not Responding',
  },
  {
    reason:
      'Only the picture shows I/O that waits for a new coordinator of its volume, for another path (R-603), or for a disk to be mounted again.',
    views: ['tile'],
    shows: 'frozen',
    of: ['available'],
    when: ({ vm: { luns, lastHost }, world }) =>
      luns.some((id) => {
        const { access, frozen, kind } = world.luns[id];
        const waits = access.some(({ host, how }) => host === lastHost && how === 'waiting');
        return waits || (kind === 'plain' && frozen !== null);
      }),
  },
];

const conditionIn = (world: World, vm: Vm, isFrozen: boolean): VmCondition => {
  if (isServing(vm)) return isFrozen ? 'frozen' : 'available';
  const blocker = blockerOf(world, vm);
  if (blocker.kind === 'stopped') return 'stopped';
  if (isProblem({ blocker })) return 'failed';
  return vm.outage?.planned === false ? 'recovering' : 'changing';
};

/** The phases that a status of VMM can stand for. The other statuses are about a job or the host, and fit any phase. */
const PHASES: Partial<Record<VmRow['status'], readonly VmPhase['kind'][]>> = {
  Running: ['running'],
  Stopped: ['off'],
  Failed: ['off'],
  'Host Not Responding': ['off'],
  Stopping: ['stopping'],
  Starting: ['starting'],
  Saving: ['saving'],
  'Saved State': ['saved'],
  Restoring: ['restoring'],
  Paused: ['paused'],
  'Paused-Critical': ['paused'],
};

/** Hyper-V shows a restore as a start, and keeps Running during the pause of a live migration. */
const HYPER_V_PHASES: Record<ReturnType<typeof hyperVState>, readonly VmPhase['kind'][]> = {
  Running: ['running', 'switching'],
  Off: ['off'],
  Stopping: ['stopping'],
  Starting: ['starting', 'restoring'],
  Saving: ['saving'],
  Saved: ['saved'],
  Paused: ['paused'],
  PausedCritical: ['paused'],
};

const ofLooks = (one: Case, condition: VmCondition) => {
  const { tile, list } = one.shown;
  const seen = { tile: impressionOf(tile.tone, tile.word), list: impressionOf(list.status, list.text) };
  const isIntended = (view: keyof typeof seen) =>
    VM_DIFFERENCES.some(
      ({ views, shows, of, when }) =>
        views.includes(view) && shows === seen[view] && of.includes(condition) && when(one),
    );
  const isRight = (view: keyof typeof seen) => EXPECTED[condition].includes(seen[view]) || isIntended(view);
  return {
    'tile of a machine': isRight('tile'),
    'machine in the list': isRight('list'),
    'tile against list': seen.tile === seen.list || isIntended('tile') || isIntended('list'),
  };
};

/**
 * Skips members of guest clusters: the stage shows them by their role in that cluster, whose application the users work
 * with.
 */
const ofStage = ({ vm, shown: { stage, tile } }: Case): Record<string, boolean> => {
  if (!stage || vm.guestCluster !== null) return {};
  return { 'machine on the stage': stage.state === tile.state };
};

/** After a failure, pictures leave a machine on the node where it last ran, although a node in another site may own its group. */
const drawnHostOf = ({ vm, world: { hosts } }: Case, owner: string): string => {
  if (vm.loss) return vm.loss.rebuild?.work?.host ?? vm.lastHost;
  const hasFailed = vmHost(vm.phase) === null && vm.outage?.planned === false;
  const isEvicted = hosts[vm.lastHost]?.cluster === null;
  return hasFailed && !isEvicted && hosts[owner]?.site !== hosts[vm.lastHost]?.site ? vm.lastHost : owner;
};

const ofMachine = (one: Case, condition: VmCondition): string[] => {
  const { vm, shown } = one;
  const { row, tile, list, stage, cmdlet, isCountedDown } = shown;
  const place = vmHost(vm.phase) ?? row.place;
  const statements = {
    ...ofLooks(one, condition),
    ...ofStage(one),
    // A machine waiting for its turn in a failover is not counted.
    'count of machines that are down':
      condition === 'recovering' || isCountedDown === (condition === 'failed'),
    'status of a machine': PHASES[row.status]?.includes(vm.phase.kind) ?? true,
    // VMM shows a machine whose group has failed as Stopped.
    'machine in PowerShell':
      cmdlet.status === (row.status === 'Failed' ? 'Stopped' : row.status) &&
      HYPER_V_PHASES[hyperVState(cmdlet)].includes(vm.phase.kind),
    'host of a machine':
      row.place === place && cmdlet.host === place && tile.host === drawnHostOf(one, place),
    'host of a machine on the stage': (stage?.host ?? tile.host) === tile.host,
  };
  return untrue(
    statements,
    () =>
      `${vm.name} is ${condition} (${vm.phase.kind}), and shows as "${tile.word}" (${tile.tone}) on ${tile.host} in the picture, ` +
      `"${list.text}" (${list.status}) on ${row.place} in the list, and ${cmdlet.status} on ${cmdlet.host} in PowerShell; ` +
      `on the stage it is ${stage?.state ?? 'not shown'}`,
  );
};

// ------------------------------------------------------------------------------------------------------- hosts

const NODE_WORD = /^(?:Up|Down|Paused|Joining|Isolated|Quarantined)\b/;

const isMember = ({ node: id }: Host, { nodes, clusters, components }: World): boolean => {
  const component = id && clusters[nodes[id].cluster].component;
  return Boolean(id && component && components[component].members.includes(id));
};

/** Whether the host has power and, if it is a node, is active in the membership that has quorum. */
const isWorking = (host: Host, world: World): boolean => {
  const node = host.node && world.nodes[host.node];
  if (host.power.kind !== 'on') return false;
  return !node || (node.phase.kind === 'active' && node.hungUntil === null && isMember(host, world));
};

const ofHostOnStage = (host: Host, { stage, picture }: ShownHost): boolean =>
  !stage ||
  stage.state === picture.state ||
  // For a node that is cut off, the stage shows its machines still running, and the votes of each side.
  (stage.state === 'fine' && host.cuts.length > 0 && host.power.kind === 'on');

const ofHost = (host: Host, world: World, shown: ShownHost): string[] => {
  const { row, picture, stage, cmdlet } = shown;
  const works = isWorking(host, world);
  const node = host.node && world.nodes[host.node];
  // A quarantined node is a member while it hands over its virtual machines.
  const isHeldBack = host.maintenance !== null || Boolean(node?.paused || node?.quarantine);
  // A rolling update shows its step instead, as long as it goes as planned.
  const isUpdating = row.status === 'Updating';
  // VMM does not refresh the status of a host in maintenance mode.
  const isStale = isUpdating || row.status === 'In Maintenance Mode';
  const statements = {
    'host in the picture': isUpdating
      ? picture.state === 'planned'
      : (picture.state === 'fine') === (works && !isHeldBack),
    'power in the picture': isUpdating || says('host is off', picture.text) === (host.power.kind === 'off'),
    'node in the picture': isUpdating || (NODE_WORD.exec(picture.text)?.[0] ?? row.node) === row.node,
    'host in the list':
      isStale ||
      ((row.status === 'Not Responding') === (host.power.kind !== 'on') &&
        (works || !row.status.startsWith('OK'))),
    // The cluster counts a dead node as a member until the others have removed it.
    'node in the list':
      row.node === 'Quarantined' || (row.node === 'Up' || row.node === 'Paused') === isMember(host, world),
    'host on the stage': ofHostOnStage(host, shown),
    'host in PowerShell': cmdlet.status === row.status && cmdlet.node === row.node,
  };
  return untrue(
    statements,
    () =>
      `${host.name} is ${host.power.kind} and ${works ? 'works' : 'does not work'}, and shows as "${picture.text}" (${picture.state}) in the picture, ` +
      `${row.status}/${row.node} in the list, ${cmdlet.status}/${cmdlet.node} in PowerShell, and ${stage?.state ?? 'nothing'} on the stage`,
  );
};

// -------------------------------------------------------------------------------------------------------- LUNs

const ofLun = (row: Shown['luns'][number], world: World): string[] => {
  const disk = Object.values(world.resources).find((it) => it.type === 'Physical Disk' && it.lun === row.id);
  const node = disk && world.groups[disk.group].owner;
  const hasPath = row.owner === null || row.paths > 0 || row.resiliency !== undefined;
  return untrue(
    {
      'access to a LUN': row.access !== 'OK' || (hasPath && (!disk || disk.state === 'Online')),
      'paths to a LUN':
        row.owner === null ||
        row.resiliency !== undefined ||
        // The paths to a failed disk still work.
        row.paths > 0 === reachesLun(world, row.owner, { ...world.luns[row.id], broken: false }),
      'owner of a LUN': !disk || row.owner === (node ? world.nodes[node].host : null),
    },
    () => `${row.name} shows as ${row.state} on ${row.owner}, with ${row.paths} paths and "${row.access}"`,
  );
};

/** Returns the false statements in the views. A test can pass a `shown` with a planted mistake. */
export const untrueIn = ({ machines, hosts, luns }: Shown, world: World): string[] => {
  const frozen = frozenIn(world);
  return [
    ...machines.flatMap((shown) => {
      const vm = world.vms[shown.row.id];
      return ofMachine({ vm, world, shown }, conditionIn(world, vm, frozen.has(vm.id)));
    }),
    ...hosts.flatMap((shown) => ofHost(world.hosts[shown.row.id], world, shown)),
    ...luns.flatMap((row) => ofLun(row, world)),
  ];
};

export const untrueStates = (engine: Engine): string[] => untrueIn(shownOf(engine), engine.world);

/** The report replays the whole history, so it is checked once, at the end. */
export const untrueReport = (history: History): string[] =>
  untrueInReport(history.engine, diceOf(`${history.scenario.seed}/report`), history);
