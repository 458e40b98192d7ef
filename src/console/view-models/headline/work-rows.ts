/** The headline rules for planned work in progress: an update, migrations, and moves with files. */
import { UPDATE_STAGES } from '../../../simulation/domain/hosts/update-stages.ts';
import type { HostId } from '../../../simulation/domain/ids.ts';
import type { Migration, Vm } from '../../../simulation/domain/records/virtual-machines.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { recordsWhere } from '../../store/memo/records-where.ts';
import { nameOfIn } from '../../store/name-of.ts';
import { updateStageOf } from '../../store/selectors/hosts/updating.ts';
import { availableCountIn } from '../../store/selectors/vms/never-started.ts';
import { about, idsOf, joinedForms, type Forms } from './forms.ts';
import { leadingProblemOf, plannedWorkTone, problemForms, unplanned } from './problem-rows.ts';
import type { Account, HeadlineRule } from './situation.ts';

/** Each step completes "… is". `its` stands for the pronoun of the machines. */
const STEPS: Partial<
  Record<Migration['phase']['kind'] | NonNullable<Vm['move']>['stage'], (its: string) => string>
> = {
  queued: () => 'waiting for other moves',
  preparing: () => 'reserving memory there',
  copying: (its) => `copying ${its} memory while running`,
  switching: () => 'pausing to switch hosts',
  saving: (its) => `saving ${its} memory`,
  changingOwner: (its) => `handing over ${its} ${its === 'its' ? 'disk' : 'disks'}`,
  transferring: (its) => `transferring ${its} files`,
  restoring: (its) => `restoring ${its} memory`,
};

/** Returns where machines go, as words that follow a verb. */
export const destinationText = (moves: readonly { to: HostId }[], state: DatacenterState): Forms =>
  moves.every(({ to }) => to === moves[0].to)
    ? [`to ${nameOfIn(state.tables)(moves[0].to)}`, 'to another host']
    : ['to other hosts'];

type Move = { id: Vm['id']; to: HostId; step: keyof typeof STEPS | null };

/** Names the step only if all machines are at the same one. */
const ofMoves = (moves: readonly Move[], verb: Forms, state: DatacenterState): Omit<Account, 'tone'> => {
  const vms = idsOf(moves);
  const steps = new Set(moves.map(({ step }) => step));
  const doing = (its: string) => (steps.size === 1 && moves[0].step && STEPS[moves[0].step]?.(its)) || '';
  const moving = about(vms, state, ({ who, is }) => verb.map((what) => `${who} ${is} ${what}`));
  const step = doing(vms.length === 1 ? 'its' : 'their');
  return {
    state: moving,
    why: [...(step ? joinedForms(moving, [step]) : []), ...moving],
    below: [step ? `${vms.length === 1 ? 'It is' : 'They are'} ${step}` : 'the job is still running'],
  };
};

const ofMigrations = (state: DatacenterState) => {
  const running = [...state.tables.migrations.values()].filter(({ endedAt }) => endedAt === null);
  if (running.length === 0) return null;
  const moves = running.map(({ vm, to, phase }): Move => ({ id: vm, to, step: phase.kind }));
  const { phase } = state.tables.vms.get(moves[0].id)!;
  const isBack = moves.length === 1 && phase.kind === 'restoring' && phase.on !== moves[0].to;
  const verb = destinationText(moves, state).map((to) =>
    isBack ? `back after a failed move ${to}` : `moving ${to}`,
  );
  const along = state.diagnosis.machines.flatMap(({ vms, blocker }) =>
    blocker.kind === 'sharedLun' ? vms : [],
  );
  const [{ group }, isOwn] = [running[0], (id: Vm['id']) => moves.some((it) => it.id === id)];
  if (along.length === 0 || running.some((it) => it.group !== group)) return ofMoves(moves, verb, state);
  const others = along.filter((id) => !isOwn(id)).map((id) => ({ ...moves[0], id }));
  const account = ofMoves([...moves, ...others], verb, state);
  if (moves.length + others.length === 1) return account;
  const why = account.state.map((form) => `${form} together, because they share a LUN`);
  return {
    ...account,
    why: [...why, ...account.state],
    below: ['They move together, because they share a LUN'],
  };
};

const movingIn = recordsWhere('vms', ({ move }) => move !== null);

const ofFileMoves = (state: DatacenterState) => {
  const all = movingIn(state).map(({ id, move }) => ({ ...move!, id, step: move!.stage }));
  if (all.length === 0) return null;
  const verb = all.every(({ converts }) => converts)
    ? ['being converted to Hyper-V']
    : (all.every(({ from, to }) => from === to) ? ['to other storage'] : destinationText(all, state)).map(
        (to) => `moving ${to}`,
      );
  // A converted machine has no memory to save or restore.
  return ofMoves(
    all.map((it) => (it.converts && it.step !== 'transferring' ? { ...it, step: null } : it)),
    verb,
    state,
  );
};

export const movingHeadline: HeadlineRule = (situation) => {
  const account = ofMigrations(situation.state) ?? ofFileMoves(situation.state);
  return account && { ...account, why: account.why!, tone: plannedWorkTone(situation) };
};

/** Returns null if no update is in progress, or if the node being updated has failed. */
const updateIn = ({ tables }: DatacenterState): { state: Forms; step: Forms } | null => {
  for (const { name, updateRun: run } of tables.clusters.values()) {
    if (run === null) continue;
    const names = [name, 'the cluster'];
    if (run.stage === 'returning')
      return { state: names.map((it) => `${it} was updated`), step: ['the machines are moving back'] };
    const host = tables.hosts.get(run.nodes[run.turn].host);
    const stage = host && updateStageOf(host, tables);
    if (!stage) continue;
    const turn = `node ${run.turn + 1} of ${run.nodes.length}`;
    const [done, noun] = run.upgrade ? ['upgraded', 'upgrade'] : ['updated', 'update'];
    const isRunning = tables.jobs.get(run.job)?.state === 'running';
    return {
      state: names.map((it) => (isRunning ? `${it} is being ${done}` : `the ${noun} of ${it} was canceled`)),
      step: [`${host.name} (${turn})`, host.name, `the ${turn}`].map(
        (who) => `${who} ${UPDATE_STAGES[stage].text}`,
      ),
    };
  }
  return null;
};

/** An update takes a long time, so a fault leads in the meantime. If no machine is available, a later rule reports that. */
export const updating: HeadlineRule = (situation) => {
  const [{ state }, apart] = [situation, unplanned(situation)];
  const [lead, update] = [leadingProblemOf(apart), updateIn(state)];
  if (!update || (lead && availableCountIn(state).serving === 0)) return null;
  const [first, second] = lead ? [problemForms(lead, apart), update.state] : [update.state, update.step];
  return {
    tone: plannedWorkTone(situation),
    state: first,
    why: [...joinedForms(first.slice(0, -1), second), ...second],
    below: second,
  };
};
