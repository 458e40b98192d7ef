/** What is left to do at the end of a report . */
import type { World } from '../../engine/kernel/world.ts';
import { listed } from '../../domain/text/listed.ts';
import { repairText, actionText } from '../../domain/diagnosis/plan-text.ts';
import type { WarningAction } from '../../domain/diagnosis/warnings.ts';
import { urgencyAmong, isOfSite } from '../../engine/answers/recovery/plays.ts';
import { clauses, lowered } from '../../domain/diagnosis/wording.ts';
import { warningsIn } from '../../engine/answers/diagnosis/warnings/warnings.ts';
import { wordsIn } from '../../engine/answers/diagnosis/words.ts';
import { absencesIn } from '../../engine/answers/absences.ts';
import { allFacts } from '../../engine/kernel/history.ts';

const MOST_TASKS = 4;

/** The other actions of warnings give up data, or are a choice. */
const ROUTINE: ReadonlySet<WarningAction['name']> = new Set([
  'startHost',
  'startClusterService',
  'resumeNode',
  'stopMaintenanceMode',
  'stopStorageMaintenance',
  'bringWitnessOnline',
  'onlineGroup',
  'resyncReplication',
]);

const failedBackups = (world: World): string[] =>
  [
    ...Map.groupBy(
      Object.values(world.jobs).filter(({ kind }) => kind === 'backUpVm'),
      ({ vm }) => vm!,
    ),
  ].flatMap(([vm, jobs]) =>
    jobs.at(-1)!.state === 'failed' && Object.hasOwn(world.vms, vm) ? world.vms[vm].name : [],
  );

/** Unlike the recovery plan, it has the hosts that were taken out of service on purpose. What needs no repair comes first, and what `recovery` has is left out. */
export const toDoIn = (world: World, recovery = '', hasSteps = false): string => {
  const [words, warnings, backups] = [wordsIn(world), warningsIn(world), failedBackups(world)];
  const faults = Object.values(world.faults).map(({ fault }) => fault);
  const busy = new Set(
    Object.values(world.jobs).flatMap(({ host, endedAt }) => (endedAt === null && host) || []),
  );
  const actions = warnings.flatMap((warning) => {
    const { repairs } = warning;
    const action =
      warning.kind === 'paused' && warning.now === 'away'
        ? { name: 'resumeNode' as const, args: { host: warning.host } }
        : warning.action;
    if (!action || !ROUTINE.has(action.name) || (repairs.length > 0 && action.name === 'startClusterService'))
      return [];
    const host = 'host' in action.args && action.args.host;
    if (host && busy.has(host)) return [];
    const waits =
      repairs.length > 0 || faults.some((it) => (!('host' in it) ? isOfSite(it) : it.host === host));
    return { text: actionText(action, words), waits };
  });
  const stale = warnings.filter(
    (it) => it.kind === 'replica' && (it.why === 'needsResync' || it.action?.name === 'resyncVmReplication'),
  );
  const tasks = [
    ...new Set([
      ...actions.flatMap(({ text, waits }) => (waits ? [] : text)),
      ...faults
        .toSorted((a, b) => urgencyAmong(faults, b) - urgencyAmong(faults, a))
        .map((it) => repairText(it, words)),
      ...actions.flatMap(({ text, waits }) => (waits ? text : [])),
      ...absencesIn(world, allFacts(world.history)).flatMap(({ why, host, end }) =>
        why === 'evicted' && !end && !busy.has(host)
          ? `Add ${words.nameOf(host)} or another host to the cluster`
          : [],
      ),
      ...(stale.length > 0 ? [`Resynchronize the replicas${faults.length > 0 ? ' afterward' : ''}`] : []),
      ...(Object.values(world.jobs).findLast(({ kind }) => kind === 'updateCluster')?.state === 'failed'
        ? ['Run the update again']
        : []),
      ...(backups.length > 0 ? [`Repeat the failed backup of ${listed(backups, 3)}`] : []),
    ]),
  ]
    .map(lowered)
    .filter((task) => ![' ', ',', '.', ';'].some((end) => recovery.includes(task + end)));
  const named =
    tasks.length > MOST_TASKS
      ? [...tasks.slice(0, MOST_TASKS - 1), `${tasks.length - MOST_TASKS + 1} more tasks`]
      : tasks;
  return tasks.length > 0 ? `${hasSteps ? 'Also' : 'Still'} to do: ${clauses(named)}.` : '';
};
