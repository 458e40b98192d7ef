/** Records the steps of a rolling update or upgrade during a play, and what is at risk at each instant. */
import { spareVotesOf } from '../../../domain/clusters/quorum.ts';
import { reserveOf, type LoadVm } from '../../../domain/clusters/reserve.ts';
import { courseOf, JOB_RISKS, type JobRisk, type JobSpan } from '../../../domain/hosts/job-figures.ts';
import type { ClusterId, HostId } from '../../../domain/ids.ts';
import { isNeverStarted } from '../../../domain/machines/vm-status.ts';
import { isApart } from '../../../domain/sites/reach.ts';
import type { SimMs } from '../../../domain/units.ts';
import { can } from '../../../domain/versions/versions.ts';
import { clusterLoad } from '../../checks/memory-reserve.ts';
import { livingMembers } from '../../cluster/membership/component.ts';
import { votesOf } from '../../cluster/quorum/quorum.ts';
import { witnessVotes } from '../../cluster/quorum/witness.ts';
import { freeMemoryMB } from '../../hardware/free-memory.ts';
import { poolOfCluster } from '../../hardware/pools.ts';
import { readAll } from '../../kernel/small-tables.ts';
import type { World } from '../../kernel/world.ts';
import { firstStepOfTurn, turnOf } from '../../manage/updates/run.ts';

/** The stage of a turn in which the node restarts. */
const RESTART_STEP = 2;

const hasSpareVote = (world: World, cluster: ClusterId): boolean => {
  const { component, quorumModel } = world.clusters[cluster];
  if (component === null) return false;
  const members = livingMembers(world, component);
  const count = votesOf(world, cluster, members, witnessVotes(world, cluster));
  return spareVotesOf(quorumModel, count, members.length) > 0;
};

/** Whether the other site takes over automatically once the site of this host has no node left (R-1330). */
const isTakenOver = (world: World, cluster: ClusterId, host: HostId): boolean =>
  can(world.clusters[cluster].os, 'siteAwareness') &&
  readAll(world.arrays).some(
    ({ site, replication }) =>
      site === world.hosts[host].site && replication?.kind === 'synchronous' && !replication.suspended,
  );

/** Whether the virtual machines of any one node would find memory on the nodes that can reach their disks. */
const hasSpareCapacity = (world: World, cluster: ClusterId): boolean => {
  const load = clusterLoad(world, cluster);
  const inSiteOf = (host: HostId) =>
    load.nodes.flatMap((it) => (isApart(world.hosts[it.host], world.hosts[host]) ? [] : it.id));
  const limited = (vms: LoadVm[], host: HostId): LoadVm[] => {
    const near = inSiteOf(host);
    return near.length === load.nodes.length || (near.length < 2 && isTakenOver(world, cluster, host))
      ? vms
      : vms.map((vm) => ({ ...vm, may: near.filter((id) => vm.may?.includes(id) ?? true) }));
  };
  const nodes = load.nodes.map((node) => ({ ...node, vms: limited(node.vms, node.host) }));
  const stopped = load.stopped.flatMap((vm) =>
    isNeverStarted(world.vms[vm.id]) ? [] : limited([vm], world.vms[vm.id].lastHost),
  );
  return reserveOf({ ...load, nodes, stopped }, 1).survives > 0;
};

/** With more roles, placing them all after each migration took most of a rehearsal, so it is done once for each stage. */
const MAX_FOLLOWED_GROUPS = 200;

/** Changes whenever the capacity must be judged again. */
const loadKeyOf = (world: World, cluster: ClusterId): string => {
  const { nodes, groups, updateRun } = world.clusters[cluster];
  const keys = nodes.map((id) => {
    const { host, paused, phase } = world.nodes[id];
    const { power, vms } = world.hosts[host];
    const load = groups.length > MAX_FOLLOWED_GROUPS ? [] : [vms.length, freeMemoryMB({ world }, host)];
    return [paused, phase.kind, power.kind, ...load].join();
  });
  return `${updateRun!.stage} ${keys.join()}`;
};

/** Creates a log. Call `watch` after each instant of the play, and `end` after the last. `start` is time zero. */
export const courseLog = (cluster: ClusterId, start: SimMs) => {
  const spans: JobSpan[] = [];
  let [loadKey, hasCapacity, lastKey] = ['', true, ''];
  const risksIn = (world: World): JobRisk[] => {
    const key = loadKeyOf(world, cluster);
    if (key !== loadKey) [loadKey, hasCapacity] = [key, hasSpareCapacity(world, cluster)];
    const pool = poolOfCluster(world, cluster)?.pool;
    const holds: Record<JobRisk, boolean> = {
      votes: !hasSpareVote(world, cluster),
      copies: pool?.spare === 0,
      capacity: !hasCapacity,
      degraded: pool !== undefined && pool.gaps.length > 0,
    };
    return JOB_RISKS.filter((risk) => holds[risk]);
  };
  const extend = ({ now }: World): void => {
    const last = spans.at(-1);
    if (last) last.ms = now - start - last.from;
  };
  const watch = (world: World): void => {
    const run = world.clusters[cluster].updateRun;
    if (run === null) return;
    const host = run.stage === 'returning' ? null : turnOf(run).host;
    // A canceled job has no running step while its node finishes the restart.
    const running = world.jobs[run.job]?.steps.findIndex(({ state }) => state === 'running') ?? -1;
    const step = host === null ? 0 : running < 0 ? RESTART_STEP : running - firstStepOfTurn(run);
    const risks = risksIn(world);
    const key = [host, step, ...risks].join();
    if (key === lastKey) return;
    lastKey = key;
    extend(world);
    spans.push({ host, step, from: world.now - start, ms: 0, risks });
  };
  const end = (world: World) => {
    extend(world);
    return courseOf(spans);
  };
  return { watch, end };
};
