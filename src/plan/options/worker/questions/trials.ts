/** Finds the best option for other answers, each set of answers once. */
import { type OptionComparison, bestIn, missedBy, meetsAll } from '../../model/comparison.ts';
import type { StoredTargets } from '../../../../simulation/domain/targets/stored-targets.ts';
import type { AnsweredImport } from './answered.ts';
import { PlayCache } from '../play-cache.ts';
import { BuildCache } from '../new-designs.ts';
import type { Scenario } from '../../../../simulation/domain/scenario.ts';
import { comparisonFor } from '../suggestions.ts';
import type { Answers } from '../../../inventory-facts/model/fact.ts';
import { setupOf } from '../../../../simulation/replay/setup/setup-of.ts';

/** What is signed, and whether it can be. Free changes of settings are no part of it. */
export const orderOf = (comparison: OptionComparison | null | undefined): string => {
  const best = comparison && bestIn(comparison);
  return best ? [best.isOnVmware, best.bill.total, missedBy(best), meetsAll(best)].join() : '';
};

/** What the command line lays over the targets of a datacenter. */
export type Overrides = Pick<StoredTargets, 'targets' | 'keepsStorage' | 'keepsPlatform'>;

export class Trials {
  readonly #imported: AnsweredImport;
  readonly #overrides: Overrides;
  readonly #onTrial: () => Promise<void>;
  readonly #results = new Map<string, { result: OptionComparison | null; hasAllColumns: boolean }>();
  readonly #caches = { cache: new PlayCache(), builds: new BuildCache() };

  constructor(imported: AnsweredImport, overrides: Overrides, onTrial: () => Promise<void>) {
    [this.#imported, this.#overrides, this.#onTrial] = [imported, overrides, onTrial];
  }

  get all(): OptionComparison[] {
    return [...this.#results.values()].flatMap(({ result }) => result ?? []);
  }

  /** Without `hasAllColumns`, there are only the columns that can be recommended. */
  async of(setup: Scenario, hasAllColumns: boolean): Promise<OptionComparison> {
    const result = comparisonFor(
      { setup: { ...setup, ...this.#overrides }, onlyDeciding: !hasAllColumns },
      this.#caches,
    );
    await this.#onTrial();
    return result;
  }

  /** Null if the answers give no datacenter. */
  async with(answers: Answers, hasAllColumns = false): Promise<OptionComparison | null> {
    const key = JSON.stringify(Object.entries(answers).sort(([a], [b]) => (a < b ? -1 : 1)));
    const known = this.#results.get(key);
    if (known && (known.hasAllColumns || !hasAllColumns)) return known.result;
    const next = this.#imported.with(answers);
    const result =
      'reason' in next ? null : await this.of(setupOf(next.world, next.made.scenario), hasAllColumns);
    this.#results.set(key, { result, hasAllColumns });
    return result;
  }
}
