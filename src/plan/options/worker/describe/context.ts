/** What is known about an option when it is described: its design, and how that differs from what is owned. */
import type { Scenario } from '../../../../simulation/domain/scenario.ts';
import type { Biller } from '../../../bill/worker/biller.ts';
import { worldOfSetup } from '../../../bill/worker/biller.ts';
import { reusedBy } from '../../../bill/worker/bill-input.ts';
import { findingsOf } from '../../../../simulation/domain/import/findings.ts';

export const optionContextOf = (setup: Scenario, biller: Biller) => {
  const { today, baseline } = biller;
  const world = setup === today ? biller.world : worldOfSetup(setup);
  const billed = biller.designOf(setup, world);
  const owned = biller.ownedFor(billed);
  const reused = owned ? reusedBy(billed.design, owned) : { hosts: [], arrays: [], hasDrives: false };
  const present = new Map(today.hosts.map((it) => [it.name, it]));
  const earlier = new Set(today.applied?.map((it) => JSON.stringify(it)));
  const fixes = setup.applied?.filter((it) => !earlier.has(JSON.stringify(it))) ?? [];
  return {
    ...billed,
    setup,
    today,
    world,
    baseline,
    owned,
    reused,
    bill: biller.billOf(setup, world),
    findings: findingsOf(setup),
    /** The changes of the catalog that have made it from today's setup. */
    fixes,
    /** Maps the name of each host that is kept to what it is today. */
    kept: new Map(
      reused.hosts.flatMap((name) => (present.has(name) ? [[name, present.get(name)!] as const] : [])),
    ),
    moves: baseline.vmware.size > 0 && !billed.stays,
  };
};

export type OptionContext = ReturnType<typeof optionContextOf>;
