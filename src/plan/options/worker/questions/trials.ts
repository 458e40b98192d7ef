/** Finds the recommendation for other answers, each set of answers once. */
import type { DesignColumn, Recommendation, Requirements } from '../../model/recommend.ts';
import type { FailureOutcome } from '../../model/table.ts';
import type { Answers } from '../../../inventory-facts/model/fact.ts';
import type { RisksJob } from '../../../risks/model/analysis.ts';
import { savedOf } from '../../../risks/worker/job.ts';
import { BuildCache } from '../new-designs.ts';
import { decide, type FailureRun, outcomeOf } from '../search.ts';
import { DesignComparison } from '../table.ts';
import type { AnsweredImport } from './answered.ts';

/** What is signed. Free changes of settings are no part of it. */
export const orderOf = (column: DesignColumn | null | undefined): string =>
  column ? [column.key, column.design.equipment, column.bill.total].join() : '';

export class Trials {
  readonly #imported: AnsweredImport;
  readonly #requirements: Requirements;
  readonly #onTrial: () => Promise<void>;
  readonly #results = new Map<string, { result: Recommendation | null; hasAllColumns: boolean }>();
  readonly #outcomes = new Map<string, FailureOutcome>();
  readonly #builds = new BuildCache();

  constructor(imported: AnsweredImport, requirements: Requirements, onTrial: () => Promise<void>) {
    [this.#imported, this.#requirements, this.#onTrial] = [imported, requirements, onTrial];
  }

  get all(): Recommendation[] {
    return [...this.#results.values()].flatMap(({ result }) => result ?? []);
  }

  /**
   * Without `hasAllColumns`, only the recommended column is certain. With `beside`, the result is null if it can have no
   * column of that table: one with a design that stays on VMware has other columns than one without.
   */
  async of(job: RisksJob, hasAllColumns: boolean, beside?: Recommendation): Promise<Recommendation | null> {
    const comparison = DesignComparison.of(job, this.#builds);
    const stays = comparison?.table.designs.some((it) => it.staysOnVmware);
    if (stays && beside?.columns.every(({ design }) => !design.staysOnVmware)) return null;
    const play = (all: FailureRun[]) => Promise.resolve(all.map((it) => this.#outcomeOf(it)));
    const result = comparison && (await decide(comparison, this.#requirements, play, hasAllColumns));
    await this.#onTrial();
    return result;
  }

  /** Null if the answers give no datacenter. `beside`: the table for whose columns the result must be certain. */
  async with(answers: Answers, beside?: Recommendation): Promise<Recommendation | null> {
    const hasAllColumns = beside !== undefined;
    const key = JSON.stringify(Object.entries(answers).sort(([a], [b]) => (a < b ? -1 : 1)));
    const known = this.#results.get(key);
    if (known && (known.hasAllColumns || !hasAllColumns)) return known.result;
    const next = this.#imported.with(answers);
    const saved = 'reason' in next ? null : savedOf(next.made.scenario, next.world, next.made.actions);
    const result = saved && (await this.of({ saved }, hasAllColumns, beside));
    this.#results.set(key, { result, hasAllColumns });
    return result;
  }

  /** A design of new parts follows from its file alone, and most answers leave that as it is. */
  #outcomeOf(run: FailureRun): FailureOutcome {
    if (run.setup.assumptions) return outcomeOf(run);
    const key = run.kind + JSON.stringify(run.setup);
    return this.#outcomes.get(key) ?? this.#outcomes.set(key, outcomeOf(run)).get(key)!;
  }
}
