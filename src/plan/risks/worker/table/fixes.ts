/** Finds the smallest fix of each failure: the cheapest change that helps the service which fares worst. */
import type { Cell, Column } from '../../../../simulation/domain/failures/outcome.ts';
import {
  type FailureKind,
  FAILURE_KINDS,
  isEveryday,
} from '../../../../simulation/domain/failures/strike.ts';
import type { CellChange, Purchase, RiskTable } from '../../model/table/table.ts';
import { StagedSetup } from '../staged-setup.ts';
import { type ProtectionKind, canEnd } from '../../../../simulation/domain/replay/changes.ts';
import { isMiss, cellOf } from '../../../../simulation/domain/failures/judge.ts';
import { type PricedProtection, protectionsFor } from './offers.ts';
import { HardwareFixes } from './hardware-fixes.ts';
import { worstCellOf } from '../../model/table/columns.ts';
import { playOf } from '../../model/table/copies.ts';
import { helps, changesOf } from '../../model/table/ranking.ts';
import { same } from '../../../../lib/same.ts';
import { Biller } from '../../../bill/worker/biller.ts';

type Work<T> = Generator<undefined, T>;

/** A change with its setup, and the failures that have been played on that. */
type Trial = { staged: StagedSetup; columns: RiskTable['columns'] };

/** No backup is used after an everyday failure. */
const OF_STORES: readonly FailureKind[] = ['array', 'site', 'ransomware'];
const CHANGED_BY: Partial<Record<ProtectionKind, readonly FailureKind[]>> = {
  replicas: FAILURE_KINDS,
  leaveDomain: ['ransomware'],
  keepLonger: ['ransomware'],
  spares: ['host', 'site'],
};

export const failuresChangedBy = (kind: ProtectionKind): readonly FailureKind[] =>
  CHANGED_BY[kind] ?? OF_STORES;

/** Without a target, only a service that waits for an everyday repair is worth a fix. */
const needsFix = (cell: Cell, hasTargets: boolean): boolean =>
  isMiss(cell) ||
  (!hasTargets &&
    !cell.unknown &&
    isEveryday(cell.failure) &&
    (cell.overload !== undefined || ['hardware', 'equipment', 'updates'].includes(cell.waitsFor)));

export const causesOf = ({ verdict, misses, waitsFor }: Cell): string[] =>
  verdict === 'noCopy'
    ? ['noCopy']
    : [waitsFor, misses.lostWork ? 'lostWork' : '', misses.lostWork && !misses.downtime ? '' : 'downtime'];

const lacksCopy = ({ cells }: Column): boolean => cells.some(({ verdict }) => verdict === 'noCopy');

export class FixFinder {
  readonly #table: RiskTable;
  readonly #today: StagedSetup;
  readonly #trials = new Map<ProtectionKind, Trial | null>();
  #protections: PricedProtection[] | undefined;
  #knownBiller: Biller | undefined;
  #hardware: HardwareFixes | undefined;

  /** `table` has all its columns. */
  constructor(table: RiskTable, today: StagedSetup) {
    [this.#table, this.#today] = [table, today];
  }

  get #biller(): Biller {
    return (this.#knownBiller ??= new Biller(this.#today.setup));
  }

  *fixOf(failure: FailureKind): Work<Purchase | null> {
    const { services, columns } = this.#table;
    const { cells, plays } = columns[failure]!;
    const wanting = cells.filter((cell, i) => needsFix(cell, services[i].hasTargets));
    // What the user already has must be known before anything is worth buying.
    if (wanting.length === 0 || plays.some(({ unknown }) => unknown)) return null;
    const worst = worstCellOf(this.#table, wanting);
    return (isEveryday(failure) && (yield* this.#ofHardware(worst))) || (yield* this.#ofProtection(worst));
  }

  /** Returns what a change does for a service in the same case, if it helps. A change can remove or rename that case. */
  *#gainOf(before: Cell, trial: Trial): Work<CellChange | null> {
    const [{ services }, { failure, service, strike }] = [this.#table, before];
    if (trial.staged.day.rows.length !== services.length) return null;
    const column = (trial.columns[failure] ??= yield* trial.staged.play(failure));
    const [play, row] = [playOf(column, strike), services.findIndex(({ name }) => name === service)];
    const gain = {
      before,
      after: play ? cellOf(services[row], strike, play.services[row]) : column.cells[row],
    };
    return helps(gain) ? gain : null;
  }

  *#ofHardware(worst: Cell): Work<Purchase | null> {
    const hardware = (this.#hardware ??= new HardwareFixes(this.#today, this.#biller));
    for (const candidate of hardware.candidatesFor(worst, this.#table.columns[worst.failure]!)) {
      const setup = hardware.setupWith(candidate);
      yield;
      const trial = setup && { staged: new StagedSetup(setup), columns: {} };
      const gain = trial && (yield* this.#gainOf(worst, trial));
      const changes = gain && changesOf(this.#table, trial);
      if (changes)
        return {
          ...hardware.offerOf(candidate, setup!, worst),
          gains: { [worst.failure]: gain },
          changes,
          setup: setup!,
          columns: trial.columns,
        };
    }
    return null;
  }

  #trialOf({ kind, scenario }: PricedProtection): Trial | null {
    const setup = !this.#trials.has(kind) && scenario();
    if (setup !== false) this.#trials.set(kind, setup && { staged: new StagedSetup(setup), columns: {} });
    return this.#trials.get(kind)!;
  }

  /** A way back for some services is only the answer if no change gives one to all. */
  *#ofProtection(worst: Cell): Work<Purchase | null> {
    const { failure } = worst;
    this.#protections ??= protectionsFor(this.#biller);
    let partial: Purchase | null = null;
    for (const offer of this.#protections) {
      const { scenario: _, ...priced } = offer;
      const changed = failuresChangedBy(offer.kind);
      const fits = changed.includes(failure) && causesOf(worst).some((cause) => canEnd(offer.kind, cause));
      const trial = fits && this.#trialOf(offer);
      const gain = trial && (yield* this.#gainOf(worst, trial));
      if (!gain || (partial && lacksCopy(trial.columns[failure]!))) continue;
      for (const other of changed) trial.columns[other] ??= yield* trial.staged.play(other);
      const changes = changesOf(this.#table, trial);
      if (!changes) continue;
      const purchase = {
        ...priced,
        gains: { [failure]: gain },
        changes,
        setup: trial.staged.setup,
        columns: trial.columns,
      };
      if (!lacksCopy(trial.columns[failure]!)) return purchase;
      partial = purchase;
    }
    return partial;
  }
}

/** One change can be the fix of several failures. */
export const withPurchase = (purchases: readonly Purchase[], next: Purchase): Purchase[] => {
  const at = purchases.findIndex(({ kind, fix }) => kind === next.kind && same(fix?.trial, next.fix?.trial));
  if (at < 0) return [...purchases, next];
  const { gains, changes, columns } = purchases[at];
  const more = next.changes.filter(({ before }) => !columns[before.failure]);
  return purchases.with(at, {
    ...purchases[at],
    gains: { ...gains, ...next.gains },
    changes: [...changes, ...more],
    columns: { ...columns, ...next.columns },
  });
};
