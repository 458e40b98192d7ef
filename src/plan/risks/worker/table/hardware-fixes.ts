/** The changes of hardware and clusters that may help after an everyday failure, with their words and prices. */
import type { Cell, Column } from '../../../../simulation/domain/failures/outcome.ts';
import { type Change, CHANGE_KINDS, CHANGES, canEnd } from '../../../../simulation/domain/replay/changes.ts';
import type { FailureCase } from '../../model/analysis.ts';
import type { Purchase } from '../../model/table/table.ts';
import type { StagedSetup } from '../staged-setup.ts';
import type { FixCandidate } from '../../../../simulation/domain/replay/applied-change.ts';
import { openForCases } from '../open.ts';
import { savedAtStart } from '../job.ts';
import { singleCases } from '../single-cases.ts';
import { caseOf } from '../case-of.ts';
import { findRemedy } from '../remedy.ts';
import { playOf } from '../../model/table/copies.ts';
import { otherWeaknesses, fixFor, moreNodes } from '../../model/risk-text.ts';
import type { Scenario } from '../../../../simulation/domain/scenario.ts';
import { fixLabels } from '../../model/fix-text.ts';
import { named } from '../../../../simulation/engine/checks/names.ts';
import { candidatesFor } from '../candidates.ts';
import type { Biller } from '../../../bill/worker/biller.ts';
import { priceBetween } from './offers.ts';
import { notPricedIn } from '../../../../simulation/domain/business-figures/not-priced.ts';
import { same } from '../../../../lib/same.ts';

const candidateOf = (...changes: Change[]): FixCandidate => ({ repairs: false, changes });

/** No everyday failure needs a second site. */
const withStandbyFirst = (remedy: FixCandidate): FixCandidate[] => {
  const changes = remedy.changes.map((it): Change =>
    it.kind === 'replicaSite' ? { kind: 'standbyHost' } : it,
  );
  return same(changes, remedy.changes) ? [remedy] : [{ ...remedy, changes }, remedy];
};

export class HardwareFixes {
  readonly #today: StagedSetup;
  readonly #opened: ReturnType<typeof openForCases>;
  readonly #cases: FailureCase[];
  readonly #biller: Biller;

  constructor(today: StagedSetup, biller: Biller) {
    [this.#today, this.#biller] = [today, biller];
    this.#opened = openForCases(savedAtStart(today.setup));
    this.#cases = singleCases(this.#opened.testbed.world).cases;
  }

  /** The search of All failures, for the cases of the same kind and cluster in which machines wait. */
  #remedyFor(one: FailureCase, { plays }: Column): FixCandidate[] {
    const { testbed, variants } = this.#opened;
    const isAlike = ({ kind, cluster, faults: [{ network, array }] }: FailureCase) =>
      kind === one.kind &&
      cluster === one.cluster &&
      network === one.faults[0].network &&
      array === one.faults[0].array;
    const others = plays.flatMap(
      ({ strike, reasons }) => (reasons.length > 0 && caseOf(this.#cases, strike)) || [],
    );
    const goals = [...new Set([one, ...others.filter(isAlike)])].map((it) => ({ one: it, excused: [] }));
    return [findRemedy(goals, testbed.judge(one).reasons, testbed, variants).found ?? []].flat();
  }

  /** Settings come first. Each candidate is only worked out when the one before has not helped. */
  *candidatesFor({ strike, waitsFor, overload }: Cell, column: Column): Generator<FixCandidate> {
    const [{ world }, one] = [this.#opened.testbed, caseOf(this.#cases, strike)];
    if (!one) return;
    const { reasons, isFromFiles } = playOf(column, strike)!;
    const { analysis } = this.#today;
    const cluster = named(world, 'clusters', one.cluster ?? '');
    if (isFromFiles || overload)
      for (const it of analysis ? otherWeaknesses(analysis) : [])
        if (it.cluster === one.cluster) yield fixFor(it);
    if (cluster && overload)
      yield candidateOf(
        ...moreNodes(cluster.name, Math.ceil((overload.share - 1) * (cluster.nodes.length - 1))),
      );
    for (const kind of CHANGE_KINDS)
      if (cluster && CHANGES[kind].of === 'clusters' && canEnd(kind, waitsFor))
        yield candidateOf({ kind, name: cluster.name });
    if (strike.failure === 'patching')
      for (const { size, changes } of candidatesFor(world, one, reasons, analysis?.imported ?? {}))
        if (size === 1) yield candidateOf(...changes);
    if (reasons.length > 0) yield* this.#remedyFor(one, column).flatMap(withStandbyFirst);
  }

  setupWith(candidate: FixCandidate): Scenario | null {
    const file = this.#opened.variants.fileWith(candidate);
    return 'reason' in file ? null : { ...file, applied: [...(file.applied ?? []), candidate] };
  }

  offerOf(
    trial: FixCandidate,
    setup: Scenario,
    { strike }: Cell,
  ): Pick<Purchase, 'kind' | 'title' | 'fix' | 'price' | 'perYear' | 'lines'> {
    const { world } = this.#opened.testbed;
    const cluster = named(world, 'clusters', caseOf(this.#cases, strike)!.cluster ?? '');
    const labels = fixLabels(trial, cluster?.nodes.length ?? 0);
    const biller = this.#biller;
    const priced = priceBetween(biller.billOf(biller.today), biller.billOf(setup), biller.baseline.pricing);
    const unpriced = notPricedIn(trial.changes).map((text) => ({ text, amount: 0, source: '' }));
    return {
      kind: trial.changes.at(0)?.kind ?? trial.fixes?.at(0)?.kind ?? 'repair',
      title: labels.name,
      fix: { ...labels, trial },
      ...priced,
      lines: [...priced.lines, ...unpriced],
    };
  }
}
