/**
 * Keeps notices up to date. All are dismissed when another datacenter opens, the window jumps in time, or a drill
 * changes what it shows. A notice about a job follows the job to its result. Only the store is read, so nothing that a
 * drill hides can leak.
 */
import { useEffect, useEffectEvent } from 'react';
import type { FaultId, JobId } from '../../simulation/domain/ids.ts';
import { useErrorText } from '../../console/features/jobs/error-text.ts';
import { formatDuration } from '../../lib/format/format.ts';
import type { DatacenterState } from '../../console/store/datacenter-store.ts';
import { useStore } from '../../console/store/hooks.tsx';
import { jobRows } from '../../console/store/selectors/job-rows.ts';
import { useNotices, type Notice, type ShownNotice } from '../../console/ui/layout/notices.tsx';
import type { Route } from '../../console/routing/routing.ts';

const scopeOf = ({ datacenter, epoch, isRedacted, exercise }: DatacenterState): string =>
  [datacenter?.run, epoch, isRedacted, exercise?.kind === 'drill' && exercise.phase].join();

const lastEvent = ({ events }: DatacenterState): number | undefined => events.at(-1)?.id;

/** Updates a notice that is not about a job after a change of the datacenter. Returns null to dismiss it. */
const afterChange = (notice: ShownNotice, now: DatacenterState, before: DatacenterState) => {
  const { about, kind, fades } = notice;
  // Earlier tables also show the new records, so only the frame's changes distinguish an ended fault from one that has
  // not arrived yet.
  const fault = about as FaultId;
  if (now.changed?.faults?.includes(fault) && !now.tables.faults.has(fault)) return null;
  if (about !== 'now') return notice;
  const hasEvent = lastEvent(now) !== lastEvent(before);
  if (kind !== 'error')
    return hasEvent || now.at !== before.at || now.branches !== before.branches ? null : notice;
  // Any event may end the reason for a refusal, but the user must be able to read it, so the notice fades.
  return hasEvent && !fades ? { ...notice, fades: true } : notice;
};

export const useTrueNotices = (go: (next: Partial<Route>) => void): void => {
  const store = useStore();
  const notices = useNotices();
  const errorText = useErrorText();

  const resultOf = (id: JobId): Partial<Notice> | null => {
    const job = store.getState().tables.jobs.get(id);
    if (!job) return null;
    const name = `Job ${id.slice('job:'.length)}`;
    const ms = (job.endedAt ?? 0) - job.startedAt;
    if (job.state === 'running') return { kind: 'busy', text: `${name} is running.` };
    if (job.state === 'completed')
      return {
        kind: 'good',
        text: `${name} completed${ms > 0 ? ` in ${formatDuration(ms)}` : ''}.`,
        fades: true,
      };
    if (job.state === 'canceled') return { kind: 'info', text: `${name} was canceled.`, action: undefined };
    const why = errorText(jobRows(store).find((row) => row.id === id)!.error);
    const run = () => go({ view: 'jobs', selected: id, tab: null, within: null, query: '' });
    return { kind: 'error', text: `${name} failed. ${why}`, action: { label: 'Show the job', run } };
  };
  const followJobs = useEffectEvent(() =>
    notices.revise((notice) => {
      const result = notice.about?.startsWith('job:') && resultOf(notice.about as JobId);
      return result && result.text !== notice.text ? { ...notice, ...result } : notice;
    }),
  );

  useEffect(() => notices.subscribe(() => followJobs()), [notices]);
  useEffect(
    () =>
      store.subscribe((now, before) => {
        const hasLeft = before.datacenter !== null && scopeOf(now) !== scopeOf(before);
        notices.revise((notice) => (hasLeft ? null : afterChange(notice, now, before)));
        followJobs();
      }),
    [store, notices],
  );
  // The event texts load later than this hook.
  useEffect(() => followJobs(), [errorText]);
};
