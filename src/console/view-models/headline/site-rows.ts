/** The headline rules for a site failover, and for a cluster that runs as two. */
import { lowered } from '../../../simulation/domain/diagnosis/wording.ts';
import { isHandOver } from '../../../simulation/domain/sites/failover.ts';
import { listed } from '../../../simulation/domain/text/listed.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { nameOfIn } from '../../store/name-of.ts';
import { reportedBlockersIn, stoppedClustersIn } from '../outages/down.ts';
import { joinedForms } from './forms.ts';
import type { HeadlineRule } from './situation.ts';

export const lastFailoverIn = ({ tables }: DatacenterState) => {
  const site = [...tables.sites.values()]
    .filter(({ failover }) => failover !== null)
    .sort((a, b) => b.failover!.startedAt - a.failover!.startedAt)
    .at(0);
  return site && { site, failover: site.failover!, to: nameOfIn(tables)(site.failover!.to) };
};

/** Whether virtual machines are kept down by something that no failover is about to end. */
const isStuck = (state: DatacenterState): boolean =>
  reportedBlockersIn(state.diagnosis).length +
    stoppedClustersIn(state).length +
    state.diagnosis.stalled.length >
  0;

export const failingOver: HeadlineRule = ({ state }) => {
  const last = lastFailoverIn(state);
  if (last?.failover.endedAt !== null || isStuck(state)) return null;
  const { site, failover, to } = last;
  const { jobs, faults } = state.tables;
  const failing = [`${site.name} is failing over to ${to}`, 'a site is failing over'];
  const isAtRisk = failover.forced || [...faults.values()].some(({ since }) => since > failover.startedAt);
  const telling = (step: string, tone = isAtRisk ? ('error' as const) : ('busy' as const)) => ({
    tone,
    state: failing,
    why: [...joinedForms(failing, [step]), ...failing],
    below: [step, 'the job is still running'],
  });
  if (isHandOver(failover) && failover.steps[0] !== 'addresses')
    return telling('the users are switching to the machines there', 'error');
  if (state.diagnosis.machines.some(({ blocker }) => blocker.kind === 'siteFailover' && blocker.lacksHosts))
    return telling('no host there is running and connected', 'error');
  const steps = jobs.get(failover.job)?.steps ?? [];
  const at = steps.findIndex((it) => it.state === 'running');
  if (at < 0) return null;
  const [number, name] = [`${at + 1} of ${steps.length}`, lowered(steps[at].name)];
  return {
    ...telling(`the job is at step ${number}: ${name}`),
    why: failing.flatMap((it) => [`${it} (step ${number}: ${name})`, `${it} (step ${number})`]),
  };
};

export const splitBrain: HeadlineRule = ({ state }) => {
  const last = lastFailoverIn(state);
  if (!last || last.failover.endedAt === null || last.failover.twoTruths?.until !== null) return null;
  const { site, failover, to } = last;
  const [loser, winner] = failover.twoTruths!.site === site.id ? [site.name, to] : [to, site.name];
  const both = isStuck(state)
    ? [`the machines are down in ${winner} but run in ${loser}`, 'the machines run only in the other site']
    : [`${site.name} and ${to} run the same machines`, 'the same machines run in both sites'];
  const loss = [loser, 'one site'].map((name) => `the work done in ${name} will be lost`);
  return { tone: 'error', state: both, why: joinedForms(both, loss), below: loss };
};

/** Nodes with forced quorum run beside nodes with quorum. */
export const twoClusters: HeadlineRule = ({ state: { tables } }) => {
  const cluster = [...tables.clusters.values()].find(
    ({ forced, component }) => forced && component && forced !== component,
  );
  if (!cluster) return null;
  const nodes = listed(tables.components.get(cluster.forced!)?.members.map(nameOfIn(tables)) ?? []);
  const forced = [nodes, 'one side'].map((side) => `Quorum was forced on ${side}`);
  const state = [cluster.name, 'the cluster'].map((name) => `${name} is running as two clusters`);
  return { tone: 'error', state, why: joinedForms(forced, state), below: forced };
};

/** Empty unless the virtual machines are still in the other site: a cluster can fail back automatically. */
export const takenOverForms = (state: DatacenterState, verb: string): string[] => {
  const last = lastFailoverIn(state);
  if (!last || last.failover.workLostMs === null || last.failover.failure !== null) return [];
  const isThere = [...state.tables.hosts.values()].some(
    (it) => it.site === last.failover.to && it.vms.length > 0,
  );
  return isThere ? [`${last.to} ${verb} from ${last.site.name}`, `the other site ${verb}`] : [];
};
