/** Plays each failure once for all setups in which it cannot differ. Targets and prices are applied afterward. */
import { type FailureKind, isEveryday } from '../../../simulation/domain/failures/strike.ts';
import type { Play } from '../../../simulation/domain/failures/outcome.ts';
import { type ServiceRow, allowedFor } from '../../../simulation/domain/failures/judge.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { foundFaults } from '../../../simulation/domain/import/found-faults.ts';
import { isOfVmware } from '../../../simulation/replay/setup/platform.ts';
import { RUNBOOK_FAILURES, blockingMs } from '../../../simulation/domain/failures/runbook.ts';
import { StagedSetup } from '../../risks/worker/staged-setup.ts';
import { remembered } from '../../../lib/remembered.ts';
import { findingsOf } from '../../../simulation/domain/import/findings.ts';
import { rowsOf } from '../../../simulation/domain/failures/rows.ts';

export type Work<T> = Generator<undefined, T>;

type Plays = Partial<Record<FailureKind, Play[]>>;

/** `asInFiles` is by what an import shows beyond the simulated datacenter. */
type Entry = { rows?: readonly ServiceRow[]; simulated: Plays; asInFiles: Map<string, Plays> };

/** Has the fields in one order, whoever built the setup. No backup is used after an everyday failure. */
const keyOf = (setup: Scenario, withStores: boolean): string => {
  const {
    seed,
    startsAt,
    timing,
    networks,
    sites,
    siteLinks,
    hosts,
    arrays,
    clusters,
    vms,
    guestClusters,
    servers,
  } = setup;
  const {
    equipment,
    money,
    customers,
    services,
    placement,
    computerObjects,
    runbook,
    assumptions,
    evidence,
  } = setup;
  return JSON.stringify([
    [
      seed,
      startsAt,
      timing,
      networks,
      sites,
      siteLinks,
      hosts,
      arrays,
      clusters,
      vms,
      guestClusters,
      servers,
    ],
    [equipment, money, customers, services, placement, computerObjects, assumptions, foundFaults(setup)],
    evidence?.filter((it) => !isOfVmware(it)) ?? [],
    RUNBOOK_FAILURES.map((failure) => blockingMs(runbook, failure)),
    withStores && [setup.backupStores, setup.tests],
  ]);
};

/** A search goes back and forth between a design and the same with other stores. */
const STAGED_SETUPS = 3;

export class PlayCache {
  #entries = new Map<string, Entry>();
  #earlier = new Map<string, Entry>();
  #staged: StagedSetup[] = [];
  readonly #ofSetup = new WeakMap<Scenario, (Entry | undefined)[]>();

  /** Forgets what has not been used since the last call. */
  renew(): this {
    [this.#earlier, this.#entries, this.#staged] = [this.#entries, new Map(), []];
    return this;
  }

  #entryOf(setup: Scenario, failure: FailureKind): Entry {
    const known = remembered(this.#ofSetup, setup, () => []);
    const withStores = !isEveryday(failure);
    return (known[Number(withStores)] ??= remembered(
      this.#entries,
      keyOf(setup, withStores),
      (key) => this.#earlier.get(key) ?? { simulated: {}, asInFiles: new Map() },
    ));
  }

  #stagedOf(setup: Scenario): StagedSetup {
    const staged = this.#staged.find((it) => it.setup === setup) ?? new StagedSetup(setup);
    this.#staged = [staged, ...this.#staged.filter((it) => it !== staged)].slice(0, STAGED_SETUPS);
    return staged;
  }

  /** The cases as they are simulated, whatever the files of an import show. */
  *simulated(setup: Scenario, failure: FailureKind): Work<Play[]> {
    const entry = this.#entryOf(setup, failure);
    entry.rows ??= this.#stagedOf(setup).day.rows;
    return (entry.simulated[failure] ??= yield* this.#stagedOf(setup).playCases(failure));
  }

  /** The rows have the targets of `setup`. */
  *played(setup: Scenario, failure: FailureKind): Work<{ rows: ServiceRow[]; plays: Play[] }> {
    const [simulated, entry] = [yield* this.simulated(setup, failure), this.#entryOf(setup, failure)];
    const corrected = remembered(
      entry.asInFiles,
      JSON.stringify([setup.evidence, setup.applied]),
      () => ({}),
    );
    const isCorrected = isEveryday(failure) && findingsOf(setup) !== undefined;
    const plays = (corrected[failure] ??= isCorrected
      ? this.#stagedOf(setup).asInFiles(failure, simulated)
      : simulated);
    const [own, { targets }] = [rowsOf(setup), setup];
    const rows = entry.rows!.map(
      (row, i) =>
        own.at(i) ?? { ...row, allowed: allowedFor({}, targets), hasTargets: targets !== undefined },
    );
    return { rows, plays };
  }
}
