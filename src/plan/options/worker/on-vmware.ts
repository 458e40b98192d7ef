/** Asks Risks for its verdict on a cluster that stays on VMware, where failures can only be played on Hyper-V. */

import type { FailureOutcome } from '../model/table.ts';
import type { Analysis, CaseCell, ImportFindings } from '../../risks/model/analysis.ts';
import { verdictScopeOf } from '../../risks/model/gaps.ts';
import {
  fitsByUse,
  verdictOnVmware,
  withEnoughMemory,
  HA_RESTART_MS,
} from '../../risks/model/verdicts/on-vmware.ts';
import { capacitiesIn } from '../../risks/worker/capacity.ts';
import type { PlayedDesign } from './outcomes.ts';

type Shown = NonNullable<FailureOutcome['shown']>;

/** Returns the analysis that Risks would have for these played cases. */
export const analysisOf = (imported: ImportFindings, played: readonly Shown[] = []): Analysis => ({
  imported,
  at: 0,
  startsAt: 0,
  cases: played.map(({ failure }) => failure),
  cells: played.map(({ cell }) => cell),
  machines: 0,
  highlyAvailable: 0,
  alreadyDown: [],
  notes: [],
  weakPoints: [],
  isComplete: false,
});

/** In a drain, a machine that no evidence binds to its host stays only for lack of memory. */
const drained = (cell: CaseCell): CaseCell => {
  const reasons = cell.reasons.map((it) =>
    it.kind === 'noOwner' && !it.causes ? { ...it, kind: 'memory' as const } : it,
  );
  return withEnoughMemory({ ...cell, reasons }, 0);
};

/**
 * Returns for each cluster on VMware whether it survives (null: Risks cannot tell), and its cases as if memory were no
 * limit. A design that stays turns VMware HA on. A verdict that holds if the assumptions do counts as survival.
 */
export const verdictsOnVmware = ({ world, origins, imported }: PlayedDesign, automatic: readonly Shown[]) => {
  const evidence = imported!.evidence.filter(({ topic }) => topic !== 'ha-off' && topic !== 'monitoring-off');
  const analysis = {
    ...analysisOf({ ...imported!, evidence }, automatic),
    capacities: capacitiesIn(world, evidence, origins),
  };
  const restartMs =
    Math.max(
      0,
      ...automatic.map(({ cell }) => cell.machines.reduce((max, it) => Math.max(max, it.downtimeMs ?? 0), 0)),
    ) || HA_RESTART_MS;
  return evidence.flatMap((today) => {
    const own = automatic.filter(
      ({ failure }) => today.topic === 'vmware' && failure.cluster === today.cluster,
    );
    if (own.length === 0) return [];
    const [cluster, scope] = [today.cluster!, verdictScopeOf(analysis, today.cluster!)];
    if (own[0].failure.kind === 'maintenance')
      return fitsByUse(scope, today)
        ? { cluster, survives: true, cases: own.map((it) => ({ ...it, cell: drained(it.cell) })) }
        : [];
    const { survives, ifAssumed } = verdictOnVmware(scope, today);
    const cases = own.map((it) => ({ ...it, cell: withEnoughMemory(it.cell, restartMs) }));
    return { cluster, survives: survives ?? (ifAssumed ? true : null), cases };
  });
};
