/** Groups the course of one job by node. */
import { durationOf, type JobSpan } from '../../../../simulation/domain/hosts/job-figures.ts';
import type { HostId } from '../../../../simulation/domain/ids.ts';
import type { SimMs } from '../../../../simulation/domain/units.ts';

export type Turn = { host: HostId; from: SimMs; ms: SimMs; stepMs: (step: number) => SimMs };

export const turnsIn = (course: readonly JobSpan[]): Turn[] =>
  [...Map.groupBy(course, ({ host }) => host)].flatMap(([host, spans]) => {
    const stepMs = (step: number) => durationOf(spans.filter((span) => span.step === step));
    return host ? { host, from: spans[0].from, ms: durationOf(spans), stepMs } : [];
  });
