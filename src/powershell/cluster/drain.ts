/** Implements Suspend-ClusterNode -Drain. */
import type { GroupId, HostId, JobId } from '../../simulation/domain/ids.ts';
import type { Connection } from '../connection/connection.ts';
import { drainsToTarget } from '../connection/drafts.ts';
import { ShellError } from '../language/errors.ts';
import { runClusterAction, finish, forEach, start } from './acting.ts';
import { invalidClusterArgument, type ClusterCall, type ClusterObject } from './items.ts';
import { hostOfNodeName } from './select.ts';
import { hasQuickMoveType } from '../../simulation/domain/roles/settings.ts';

type Drain = { TargetNode?: string | undefined; ForceDrain: boolean; Wait: boolean };

/** The highly available virtual machines that run or are paused on a host. */
const machinesOn = async (c: Connection, host: HostId) => {
  const vms = await c.table('vms');
  return (await c.table('hosts'))
    .get(host)!
    .vms.map((id) => vms.get(id)!)
    .filter(({ group }) => group !== null);
};

/** Returns every group of a node, including those of shared volumes and the core group. */
const groupsOn = async (c: Connection, node: ClusterObject<'nodes'>): Promise<GroupId[]> =>
  (await c.list('groups')).filter(({ owner }) => owner === node.id).map(({ id }) => id);

/** Drains to a named node by moving each group separately, because the simulation's evacuation chooses its own targets. */
const moveAll = async (
  call: ClusterCall,
  node: ClusterObject<'nodes'>,
  to: HostId,
): Promise<(JobId | null)[]> => {
  const c = call.context;
  const { host, paused } = await c.record(node);
  if (!paused) await runClusterAction(c, 'pauseNode', { host });
  const [groups, machines] = [await groupsOn(c, node), await machinesOn(c, host)];
  const jobs: (JobId | null)[] = [];
  await forEach(call, groups, async (group) => {
    const vm = machines.find((it) => it.group === group);
    const isQuick = vm?.phase.kind === 'paused' || hasQuickMoveType((await c.table('groups')).get(group)!);
    const how = isQuick ? 'quickMigrate' : 'liveMigrate';
    jobs.push(await (vm ? start(c, how, { vm: vm.id, to }) : start(c, 'moveGroup', { group, to })));
  });
  const { pausedSince } = await c.record(node);
  drainsToTarget(c).set(node.id, { pausedSince, jobs, isWhole: jobs.length === groups.length });
  await call.warning(
    'After a drain to a named node, Resume-ClusterNode -Failback does not move anything back.',
  );
  return jobs;
};

export const drain = async (call: ClusterCall, node: ClusterObject<'nodes'>, how: Drain): Promise<void> => {
  const c = call.context;
  const { host } = await c.record(node);
  const to = how.TargetNode === undefined ? null : await hostOfNodeName(c, node.of, how.TargetNode);
  if (to === host)
    throw invalidClusterArgument(
      `${node.name} cannot be drained to itself. Name another node with -TargetNode.`,
    );
  drainsToTarget(c).delete(node.id);
  const jobs = to === null ? [await start(c, 'evacuateNode', { host })] : await moveAll(call, node, to);
  if (!how.ForceDrain) return finish(call, jobs, how.Wait ? undefined : 0);
  for (const job of jobs)
    await finish(call, [job]).catch((error: unknown) => {
      if (!(error instanceof ShellError) || error.details.id !== 'job-failed') throw error;
    });
  await forEach(call, await groupsOn(c, node), (group) => runClusterAction(c, 'moveGroup', { group, to }));
};
