import type { ComponentProps } from 'react';
import { Band } from '../../components/headline-band.tsx';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { useDatacenter } from '../../store/hooks.tsx';
import { useIsTouch } from '../../ui/layout/column.ts';

const detailIn = ({ exercise: drill, tables }: DatacenterState, verb: string): string | undefined => {
  if (drill?.kind !== 'drill' || drill.debrief) return undefined;
  const { seat, evidence, evidenceKinds, repairs, takeoverMs } = drill;
  if (seat?.isCutOff)
    return `Seen from ${seat.name}. Whatever does not respond counts as down, even if it runs.`;
  const hasActed =
    evidence.length > 0 ||
    repairs.some(({ endsAt }) => endsAt !== null) ||
    [...tables.jobs.values()].some(({ startedAt }) => startedAt >= takeoverMs);
  if (hasActed) return undefined;
  return `${verb} anything below ${evidenceKinds.length > 0 ? 'to test or repair it' : 'for its actions'}.`;
};

/** The band during a drill. Its second line says where the learner sits, or else how to begin. */
export function DrillBand({ headline, children }: ComponentProps<typeof Band>) {
  const verb = useIsTouch() ? 'Tap' : 'Click';
  const detail = useDatacenter((state) => detailIn(state, verb)) ?? headline.detail;
  return <Band headline={{ ...headline, detail }}>{children}</Band>;
}
