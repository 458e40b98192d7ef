/** A person who has only the printed runbook, and the buttons of the drill's panel. */
import { waitIn } from '../../learn/drill/disaster/wait.ts';
import { drillRunOf } from '../../learn/drill/play.ts';
import type { RunbookStep } from '../../plan/runbook/model/runbook.ts';
import type { Drill, DrillMove } from '../../simulation/domain/exercise/drill.ts';
import type { PlanAction } from '../../simulation/domain/outages/recovery-plan.ts';
import type { SimMs } from '../../simulation/domain/units.ts';
import { restoreOf } from '../../simulation/engine/answers/recovery/to-copy.ts';
import { named } from '../../simulation/engine/checks/names.ts';
import type { World } from '../../simulation/engine/kernel/world.ts';
import { copiesOf } from '../../simulation/engine/manage/copies.ts';
import { forcedFailoverOf } from '../../simulation/engine/manage/sites/scope.ts';
import { namedAction } from '../../simulation/replay/play/named-action.ts';

type Printed = Pick<RunbookStep, 'text' | 'detail' | 'machines'>;

/** Fills in a dialog at the time when it is opened. Undefined: it does not offer what the paper names. */
type Click = (world: World) => PlanAction | { repair: string } | undefined;

const only =
  (name: 'replaceHardware' | 'containAttack' | 'recoverDirectory'): (() => Click[]) =>
  () => [() => ({ name, args: {} })];

/** Physical servers return without a step. */
const forEach = (
  { machines }: Printed,
  start: World,
  click: (vm: World['vms'][string], world: World) => PlanAction | undefined,
): Click[] =>
  machines
    .filter((name) => named(start, 'vms', name))
    .map((name) => (world) => click(world.vms[named(world, 'vms', name)!.id], world));

const READINGS: [RegExp, (step: Printed, start: World, match: string[], failsAt: SimMs) => Click[]][] = [
  [/^Repair /, () => [() => ({ repair: 'host' })]],
  [/^Order (a replacement for|new hosts)/, only('replaceHardware')],
  [/^Contain the attack/, only('containAttack')],
  [/^(Recover|Rebuild) the directory|^Build a new, empty domain/, only('recoverDirectory')],
  [
    /^Fail over .* to the replicas on /,
    (step, start, _, failsAt) =>
      forEach(step, start, (vm, world) => {
        if (!step.detail.includes('before the encryption'))
          return { name: 'failOverVm', args: { vm: vm.id, point: 0 } };
        const copy = copiesOf(world, vm, ['recoveryPoint']).find(({ at }) => at < failsAt);
        return copy && restoreOf(vm, copy);
      }),
  ],
  [
    /^Fail over .* to the copy on /,
    (step, start) =>
      forEach(step, start, ({ luns }, world) => ({
        name: 'failOverSite',
        args: forcedFailoverOf(world, world.luns[luns[0]].array),
      })).slice(0, 1),
  ],
  [
    /^(?:Restore|Start) .* from (.+?)(?:, and promote .*)?$/,
    (step, start, [, store]) =>
      forEach(step, start, ({ id }) => ({
        name: 'restoreMachines',
        args: { vms: [id], store: named(start, 'stores', store)!.id },
      })),
  ],
  [
    /^Reinstall /,
    (step, start) => forEach(step, start, ({ id }) => ({ name: 'installAnew', args: { vms: [id] } })),
  ],
  [
    /^Bring (.*) online/,
    (_, start, [, names]) =>
      Object.values(start.groups)
        .filter(({ kind, name }) => kind !== 'vm' && names.split(/,? /).includes(name.split(' ').at(-1)!))
        .map(({ id }) => () => ({ name: 'onlineGroup', args: { group: id } })),
  ],
  [
    /^Force quorum on (.*)/,
    (_, start, [, host]) => [
      () => ({ name: 'forceQuorum', args: { host: named(start, 'hosts', host)!.id } }),
    ],
  ],
  [/^Start /, (step, start) => forEach(step, start, ({ id }) => ({ name: 'startVm', args: { vm: id } }))],
  // The simulation takes these by itself.
  [
    /^(Decide to|Assess the|Set up the backup server|Check each|Copy .* to production|Replace |Reconnect )/,
    () => [],
  ],
];

/** These do not wait in a queue, so they help only at their printed time. */
const AT_ITS_TIME = /^(Bring|Force quorum|Start (?!.* from ))/;

/**
 * Takes the steps in their printed order, one machine at a time, and chooses Skip until the next one is accepted. The clock
 * runs for `thinksMs` before the first step, and after each wait that ends with a step.
 */
export const followRunbook = (drill: Drill, paper: readonly RunbookStep[], thinksMs: SimMs): DrillMove[] => {
  const run = drillRunOf(drill, 0);
  const { world } = run;
  const moves: DrillMove[] = [];
  const runUntil = (at: SimMs) =>
    run.catchUp(
      { actions: moves.filter((it) => 'do' in it), repairs: moves.filter((it) => 'repair' in it) },
      at,
    );
  const clicksOf = (step: RunbookStep): Click[] => {
    if (step.role === null || step.isReminder) return [];
    const [pattern, read] = READINGS.find(([it]) => it.test(step.text)) ?? [];
    if (!read) throw new Error(`The drill has no button for "${step.text}".`);
    return read(step, world, pattern!.exec(step.text)!, drill.disaster!.at);
  };
  const isAccepted = (click: Click) => {
    const [input, at] = [click(world), world.now];
    if (!input) return false;
    moves.push('repair' in input ? { ...input, at } : namedAction(world, { ...input, at }));
    runUntil(at);
    return 'repair' in input || [...run.tally.orders.values()].at(-1)!.refused === null;
  };
  const skipUntil = (isDone: () => boolean) => {
    while (!isDone()) {
      const wait = waitIn(drill, run);
      if (!wait) return;
      runUntil(wait.to + (wait.awaited === 'startup' ? 0 : thinksMs));
    }
  };
  runUntil(drill.takeoverMs + thinksMs);
  for (const step of paper) {
    const clicks = clicksOf(step);
    if (AT_ITS_TIME.test(step.text)) {
      skipUntil(() => world.now >= drill.disaster!.at + step.fromMs);
      clicks.forEach(isAccepted);
    } else for (const click of clicks) skipUntil(() => isAccepted(click));
  }
  return moves;
};
