/**
 * Runs an action on two copies of a datacenter: as its dialog does, and as a script through Run. `compared.ts` lists
 * what may differ between the results.
 */
import type { ScriptAction } from '../../../api/client/script-action.ts';
import { recoveryPointName } from '../../../simulation/domain/terms/vmm-names.ts';
import { DAY, MINUTE } from '../../../simulation/domain/units.ts';
import { fork, type Engine } from '../../../simulation/engine/engine.ts';
import { answer } from '../../../simulation/engine/answers/queries.ts';
import { scriptPartsOf, type ScriptContext } from '../../view-script/script.ts';
import { scriptOf } from '../../view-script/script-of.ts';
import { tablesOf } from '../../view-script/testing/tables-of.ts';
import { toPrompt } from '../../view-script/script-text.ts';
import { ShellError } from '../../language/errors.ts';
import { openShell } from '../shell-lab.ts';
import type { Case } from './cases.ts';
import { comparedState, differences } from './compared.ts';
import { countingWrites, lessWritten } from './growth.ts';
import { lostReserves, watched } from './reserve.ts';
import { faultsOf } from './safety.ts';

/** Converts a case to a request, where a resource's policies are top-level fields. */
export const actionOf = ({ name, args }: Pick<Case, 'name' | 'args'>): ScriptAction => {
  const { policies, ...others } = args as { policies?: object };
  return { name, args: name === 'configureResource' ? { ...others, ...policies } : args } as ScriptAction;
};

const recoveryPointsFor = (engine: Engine, { name, args }: ScriptAction) => {
  if ((name !== 'failOverVm' && name !== 'startTestFailover') || !args.point) return undefined;
  const { vms, datacenter } = engine.world;
  const report = answer(engine, 'replica', { vm: args.vm });
  const points = report && 'points' in report ? report.points : [];
  const names = points.map(({ at }) =>
    recoveryPointName(vms[args.vm].name, Date.parse(`${datacenter.startsAt}Z`) + at),
  );
  return { vm: args.vm, names };
};

/** Returns the context of a script, with the forecasts that View Script loads. */
export const contextFor = (
  engine: Engine,
  order: ScriptAction,
  tables = tablesOf(engine.world),
): ScriptContext => {
  const departures =
    order.name === 'evacuateNode'
      ? answer(engine, 'departures', { host: order.args.host, machines: 'move' })
      : null;
  return {
    tables,
    tips: order.name.endsWith('Tip') ? answer(engine, 'proTips', {}) : undefined,
    recoveryPoints: recoveryPointsFor(engine, order),
    destinations:
      departures?.items.map(({ vm, to, why, how }) => ({
        vm,
        to,
        stays: why !== null,
        isLive: how === 'live',
      })) ?? null,
    update: order.name === 'updateCluster' ? answer(engine, 'updateForecast', order.args) : null,
  };
};

/** Returns the script that Run sends; null if there is none. Throws if it would be unsafe on a real server. */
export const textOf = (engine: Engine, order: ScriptAction): string | null => {
  const script = scriptOf(contextFor(engine, order), [order]);
  const faults = faultsOf(scriptPartsOf(script));
  if (faults.length > 0) throw new Error(faults.join('\n'));
  // A rolling update without Cluster-Aware Updating has no Run, but asks for its manual steps.
  const parts = 'none' in script && order.name !== 'updateCluster' ? [] : scriptPartsOf(script);
  return parts.length === 0 ? null : toPrompt(parts);
};

/** Long enough for guests to boot and for the cluster to retry. */
const SETTLING_MS = 20 * MINUTE;

/** Runs the engines to the same instant, some time after their last job and repair. */
const settle = (...engines: Engine[]): void => {
  const latest = () => Math.max(...engines.map(({ world }) => world.now));
  const isBusy = () =>
    engines.some(
      ({ world }) =>
        Object.values(world.jobs).some(({ state }) => state === 'running') ||
        Object.values(world.arrays).some(({ pool }) => pool?.gaps.some(({ state }) => state === 'repairing')),
    );
  const limit = latest() + DAY;
  for (let wasBusy = true; wasBusy && latest() < limit;) {
    wasBusy = isBusy();
    const end = latest() + SETTLING_MS;
    for (const engine of engines) engine.runUntil(end);
  }
};

/** Confirms a question, and does the manual steps of a rolling update. `job` has approved the same updates. */
const asAdministrator = (prompt: string, engine: Engine, job: Engine): string => {
  const { clusters, hosts, now } = engine.world;
  if (prompt.startsWith('Approve'))
    for (const { id, approvedLevel } of Object.values(job.world.clusters))
      clusters[id].approvedLevel = approvedLevel;
  const host = Object.values(hosts).find(({ name }) => prompt.includes(`updates on ${name} `));
  if (host) host.updateLevel = clusters[host.cluster!].approvedLevel;
  if (host ?? prompt.startsWith('Wait')) engine.runUntil(now + 7 * MINUTE);
  return 'Y';
};

const MAX_SHOWN = 8;

/** Returns the differences: '' if there are none, and null if the action has no script here or no form could send it. */
export const bothWays = async (given: Case): Promise<string | null> => {
  const order = actionOf(given);
  const text = textOf(given.engine, order);
  if (text === null) return null;
  const writers = [countingWrites(fork(given.engine)), countingWrites(fork(given.engine))];
  const [byDialog, byScript] = writers.map(({ engine }) => watched(engine));
  const dialog = openShell(byDialog.engine);
  try {
    await dialog.connection.act(order.name, order.args as never);
  } catch (error) {
    if (error instanceof ShellError && error.details.id === 'invalid-body') return null;
    throw error;
  }

  const copy = byScript.engine;
  const script = openShell(copy);
  script.user.reply = (prompt) => asAdministrator(prompt, copy, dialog.engine);
  const { outcome, text: printed } = await script.result(text);

  settle(dialog.engine, copy);
  // Resuming ends the storage maintenance mode of Upgrade Windows. The script has to end it itself.
  if (order.name === 'upgradeHost') {
    for (const engine of [dialog.engine, copy]) engine.order('resumeNode', { host: order.args.host });
    settle(dialog.engine, copy);
  }
  // Before 2012 R2, an evacuation script moves groups, whose durations are drawn separately from those of migrations.
  const withTimes = byScript.lastActionAt() === given.engine.world.now && order.name !== 'evacuateNode';
  const [ofDialog, ofScript] = writers.map(({ engine: { world }, written }) =>
    comparedState(withTimes ? world : lessWritten(world, written), { withTimes }),
  );
  const wrong = differences(ofDialog, ofScript);
  wrong.unshift(...lostReserves(byDialog, byScript));
  const hasFailed = Object.values(dialog.engine.world.jobs).some(
    ({ id, state }) => state !== 'completed' && !(id in given.engine.world.jobs),
  );
  if (outcome === 'refused' || (outcome !== 'succeeded' && !hasFailed))
    wrong.unshift(`the script ended as ${outcome}`);
  if (wrong.length === 0) return '';
  return [given.title, JSON.stringify(order.args), text, printed.trim(), ...wrong.slice(0, MAX_SHOWN)].join(
    '\n',
  );
};
