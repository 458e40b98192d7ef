/** The marks that Plan draws on its picture, as data, and the functions that derive them from the table. */
import type { Assumption, AssumptionTopic } from '../../../../simulation/domain/import/assumptions.ts';
import { type DownedItem } from '../../model/analysis.ts';
import type { FixCandidate } from '../../../../simulation/domain/replay/applied-change.ts';
import { type PlanPart, partOfStrike } from '../../model/parts.ts';
import type { ImportEvidence } from '../../../../simulation/domain/import/evidence.ts';
import type { RiskTable } from '../../model/table/table.ts';
import { type Strike, isSameStrike } from '../../../../simulation/domain/failures/strike.ts';
import { cellsOfPlay } from '../../../../simulation/domain/failures/column.ts';
import { isMiss } from '../../../../simulation/domain/failures/judge.ts';
import { playIn } from '../../model/table/cause.ts';
import { cardOf } from '../../model/table/card.ts';
import type { ChangeKind } from '../../../../simulation/domain/replay/changes.ts';

/** Without `name`, a mark applies to all parts of its kind. `cluster` limits it to that cluster's picture. */
export type RiskMark = Pick<PlanPart, 'kind'> &
  Partial<PlanPart> & { note?: string; cluster?: string | undefined };

export type RiskMarks = {
  /** Drawn as an amber triangle. */
  weak?: readonly RiskMark[];
  /** Drawn dashed in gray. */
  unknown?: readonly RiskMark[];
  /** Running machines that the files of an import do not list. */
  missing?: readonly Pick<Assumption, 'cluster' | 'count'>[];
  /** The parts that fail in the selected case. `down` has the machines that go down with them. */
  failing?: readonly RiskMark[];
  down?: readonly DownedItem[];
  /** Drawn dashed in blue. */
  fix?: FixCandidate | null;
};

/** The props of the Map component that the app passes to Risks. `cluster` is null for the hosts outside of clusters. */
export type MarkedMapProps = { cluster: string | null; marks: RiskMarks; onChoose: (part: PlanPart) => void };

/** For each topic of an import's assumptions, the part of the picture that it leaves unknown. */
const UNKNOWN: Partial<Record<AssumptionTopic, RiskMark>> = {
  hosts: { kind: 'host' },
  'host-size': { kind: 'host' },
  'unlisted-hosts': { kind: 'host' },
  witness: { kind: 'witness' },
  directory: { kind: 'directory' },
  hardware: { kind: 'controller' },
  site: { kind: 'site', note: 'One site, assumed' },
  switches: { kind: 'switch' },
  paths: { kind: 'path' },
  'pool-drives': { kind: 'drive' },
  vsan: { kind: 'array', note: 'Not simulated' },
  s2d: { kind: 'array', note: 'The pool is not simulated' },
  array: { kind: 'array', note: 'Assumed' },
};

const PROPOSED_DRIVES: [AssumptionTopic, RiskMark] = ['vsan', { kind: 'drive' }];

const unknownIn = (assumptions: readonly Assumption[]): RiskMark[] =>
  [...Object.entries(UNKNOWN), PROPOSED_DRIVES].flatMap(([topic, mark]) =>
    assumptions
      .filter((one) => one.topic === topic && !one.answered)
      .flatMap(({ cluster, hosts }) => {
        const isOfHosts = mark.kind === 'host' || mark.kind === 'path' || mark.kind === 'drive';
        return isOfHosts && hosts ? hosts.map((name) => ({ ...mark, cluster, name })) : { ...mark, cluster };
      }),
  );

/**
 * Marks the witnesses that the import made up. Only Hyper-V clusters have a witness; other clusters get one so that
 * they can be simulated.
 */
const madeUpIn = (evidence: readonly ImportEvidence[]): RiskMark[] =>
  evidence.flatMap(({ topic, cluster }) =>
    topic === 'vmware' || topic === 'other-platform' ? { kind: 'witness', cluster } : [],
  );

/** The other parts whose loss, in the same failure, misses a target or waits for a repair. */
const weakIn = (table: RiskTable, strike: Strike): RiskMark[] =>
  table.columns[strike.failure]!.plays.flatMap((play) => {
    const isWeak = cellsOfPlay(table.services, play).some(
      (it) => isMiss(it) || (it.waitsFor === 'hardware' && !it.unknown),
    );
    return (isWeak && !isSameStrike(play.strike, strike) && partOfStrike(play.strike)) || [];
  });

/** Returns the marks of one case: what fails, the machines that go down, the backups that are lost, and the fix. */
export const marksOf = (table: RiskTable, strike: Strike): RiskMarks => {
  const { assumptions = [], evidence = [] } = table.imported?.findings ?? {};
  const [{ hit, fates }, purchase] = [playIn(table, strike), cardOf(table, strike).fix?.purchase];
  const lost = table.copies.filter(
    ({ kind, key }) => kind === 'store' && ['destroyed', 'encrypted'].includes(fates[key]),
  );
  return {
    weak: [...weakIn(table, strike), ...lost.map(({ name }): RiskMark => ({ kind: 'store', name }))],
    unknown: [...unknownIn(assumptions), ...madeUpIn(evidence)],
    missing: assumptions.filter(({ topic, answered }) => topic === 'missing-machines' && !answered),
    failing: [partOfStrike(strike) ?? []].flat(),
    down: hit.map(({ name, downtimeMs, isStuck }) => ({ name, downtimeMs: isStuck ? null : downtimeMs })),
    fix:
      purchase &&
      (purchase.fix?.trial ?? { repairs: false, changes: [{ kind: purchase.kind as ChangeKind }] }),
  };
};
