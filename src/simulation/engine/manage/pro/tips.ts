/** Derives the state of each tip from its condition and from the last job that dealt with it. */
import type { HostId } from '../../../domain/ids.ts';
import { isTipOpen, type ProFinding, type ProTip } from '../../../domain/load/pro.ts';
import { DAY, HOUR, type SimMs } from '../../../domain/units.ts';
import { runToCompletion, type Sliced } from '../../../../lib/slices.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { eventOf } from '../../kernel/history.ts';
import { allOf } from '../../kernel/small-tables.ts';
import { proFindingsOf } from './conditions.ts';
import { SAMPLE_EVERY_MS } from '../../../domain/load/pro.ts';
import { monitorOf, type ProMonitor } from './samples.ts';

type Job = ReadWorld['jobs'][string];

const DISMISSED_MS = DAY;
const LISTED_AFTER_END_MS = HOUR;
/** After a remedy, a condition needs three new samples to count again. */
const SETTLING_MS = 3 * SAMPLE_EVERY_MS;

/** When a virtual machine last arrived at the source of a tip, or a fault began there. */
const changedAt = ({ world, faultSince }: ProMonitor, { vm, host }: ProFinding): SimMs => {
  const vms = vm === null ? (host === null ? [] : world.hosts[host].vms) : [vm];
  return vms.reduce(
    (latest, id) => {
      const { phase } = world.vms[id];
      const arrived = phase.kind === 'running' ? phase.since : 0;
      return Math.max(latest, arrived, faultSince('cpuSurge', id), faultSince('memorySurge', id));
    },
    host === null ? 0 : faultSince('hostMemoryPressure', host),
  );
};

const stateOf = (monitor: ProMonitor, finding: ProFinding, job: Job | undefined): ProTip['state'] => {
  if (job === undefined) return 'Active';
  if (job.endedAt === null) return 'Running';
  const ago = monitor.world.now - job.endedAt;
  if (job.kind === 'dismissTip')
    return ago < DISMISSED_MS && changedAt(monitor, finding) <= job.endedAt ? 'Dismissed' : 'Active';
  if (job.state === 'completed') return ago < SETTLING_MS ? 'Resolved' : 'Active';
  return ago < LISTED_AFTER_END_MS ? 'Failed' : 'Active';
};

const tipOf = (
  world: ReadWorld,
  finding: ProFinding,
  state: ProTip['state'],
  job: Job | undefined,
): ProTip => {
  const error =
    state !== 'Active' && job?.error ? eventOf(world.history, job.error)?.data?.reason : undefined;
  return { ...finding, state, job: job?.id ?? null, error: error === undefined ? null : String(error) };
};

const rankOf = (tip: ProTip): number => (isTipOpen(tip) ? 0 : 2) + (tip.severity === 'Critical' ? 0 : 1);

/** Lists the tips of the datacenter, or of some hosts, including those implemented in the last hour. */
export function* tipsInSlices(world: ReadWorld, hosts?: readonly HostId[]): Sliced<ProTip[]> {
  const monitor = monitorOf(world);
  const findings = yield* proFindingsOf(monitor, hosts);
  const lastJobs = new Map(allOf(world.jobs).flatMap((job) => (job.tipWork ? [[job.proTipId!, job]] : [])));
  const present = findings.map((finding) => {
    const job = lastJobs.get(finding.id);
    lastJobs.delete(finding.id);
    const state = stateOf(monitor, finding, job);
    const isDealtWith = state === 'Running' || state === 'Resolved';
    return tipOf(world, isDealtWith ? job!.tipWork!.finding : finding, state, job);
  });
  const past = [...lastJobs.values()].flatMap((job) => {
    if (job.kind === 'dismissTip' || world.now - (job.endedAt ?? world.now) >= LISTED_AFTER_END_MS) return [];
    const state = job.state === 'running' ? 'Running' : job.state === 'completed' ? 'Resolved' : 'Closed';
    return tipOf(world, job.tipWork!.finding, state, job);
  });
  return [...present, ...past].toSorted((a, b) => rankOf(a) - rankOf(b));
}

export const tipsOf = (world: ReadWorld, hosts?: readonly HostId[]): ProTip[] =>
  runToCompletion(tipsInSlices(world, hosts));
