/** The one function that prices a setup, against what today's setup owns. */
import { buildWorld } from '../../../simulation/engine/build.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { type Baseline, ownDesign, baselineOf, inOwnSites } from './baseline.ts';
import { withVmwareHosts, vmwareClustersOf, renewalOf, billedCores } from './vmware.ts';
import { ownedPart } from './owned.ts';
import {
  designBillOf,
  type BilledDesign,
  nothingBut,
  atOwnPrices,
  clusterTotalsOf,
  listPriceShareIn,
} from './bills.ts';
import { type ProtectionInput, protectionLines } from './protection-lines.ts';
import { type BillLine, billLineOf, item, type Bill, billOf } from '../model/bill.ts';
import { backupMB } from '../../../simulation/engine/manage/backup/work.ts';
import { findingsOf, hasImportedHosts } from '../../../simulation/domain/import/findings.ts';
import { withDrivesFor } from './local-machines.ts';
import type { Design } from '../../../simulation/domain/business-figures/designs.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import { listPriceOf } from '../../../simulation/domain/business-figures/design-price.ts';

export const worldOfSetup = (setup: Scenario): World => buildWorld(setup, setup.seed);

/** Earlier versions noted the hardware from before a fix, or only the amount that was still to pay. */
const stillDueIn = (today: Scenario, world: World, baseline: Baseline): number => {
  const { ownedHardware } = today;
  const { owned, imported, vmware, pricing } = baseline;
  if (!owned || !ownedHardware) return owned ? pricing.money.stillDue : 0;
  const billed = { design: owned, stays: vmware.size > 0, isRebuilt: false };
  const before = withVmwareHosts(ownDesign(ownedPart(world, today, ownedHardware), imported), vmware);
  const [since, anyway] = [before, owned].map((had) => designBillOf(billed, had, baseline).now);
  return pricing.money.stillDue + since - anyway;
};

export class Biller {
  readonly today: Scenario;
  readonly world: World;
  readonly baseline: Baseline;
  readonly #protection: ProtectionInput;
  readonly #planned: BillLine;

  constructor(today: Scenario, world = worldOfSetup(today)) {
    const baseline = baselineOf(world, today);
    [this.today, this.world, this.baseline] = [today, world, baseline];
    const terabytes = new Map(Object.values(world.vms).map((vm) => [vm.name, backupMB(world, vm) / 1e6]));
    this.#protection = { ...baseline.pricing, terabytes, owned: baseline.owned && today };
    this.#planned = billLineOf('planned', [
      item('Planned change, not yet paid', stillDueIn(today, world, baseline)),
    ]);
  }

  /** Returns the design of a setup, with each host on its platform. */
  designOf(setup: Scenario, world: World): BilledDesign {
    const [{ baseline }, findings] = [this, findingsOf(setup)];
    const isRebuilt = !hasImportedHosts(setup);
    const built = ownDesign(world, findings, baseline.open);
    const design = inOwnSites(
      isRebuilt ? built : withDrivesFor(built, world, findings, baseline),
      setup,
      baseline.ownSites,
    );
    const vmware = vmwareClustersOf(design, baseline.vmware.size > 0 ? findings : undefined);
    return { design: withVmwareHosts(design, vmware), stays: vmware.size > 0, isRebuilt };
  }

  /** What a design can use of today's hardware. Hosts that an import has invented are only in the designs that keep them. */
  ownedFor({ isRebuilt }: BilledDesign): Design | undefined {
    const { owned, isProposed } = this.baseline;
    return owned && isProposed && isRebuilt ? nothingBut(owned, owned.outside) : owned;
  }

  /** The lines that do not depend on the hosts, and so need no world. */
  protectionOf(setup: Scenario): BillLine[] {
    return atOwnPrices(protectionLines(setup, this.today, this.#protection), this.baseline);
  }

  /** Without the user's own lines, which `withEntries` adds. */
  billOf(setup: Scenario, world = setup === this.today ? this.world : worldOfSetup(setup)): Bill {
    const billed = this.designOf(setup, world);
    const { lines, years } = designBillOf(billed, this.ownedFor(billed), this.baseline);
    const bill = billOf(
      [...atOwnPrices([this.#planned], this.baseline), ...lines, ...this.protectionOf(setup)],
      years,
    );
    const clusters = clusterTotalsOf(billed, world, this.baseline);
    return clusters
      ? { ...bill, byCluster: { clusters, shared: bill.total - sumOf(clusters, ({ total }) => total) } }
      : bill;
  }

  /** Returns a setup that is to replace today's, with the quotes that keep today's discount and price per core. */
  withQuotes(setup: Scenario, world = worldOfSetup(setup)): Scenario {
    const { baseline } = this;
    const [{ design, stays }, renewal] = [this.designOf(setup, world), renewalOf(baseline)];
    const quotes = {
      ...(baseline.pricing.money.quote > 0 && {
        quote:
          listPriceShareIn(baseline) * listPriceOf(ownDesign(world, findingsOf(setup)), baseline.pricing),
      }),
      ...(stays &&
        renewal.isQuoted && { renewalQuote: (billedCores(design) / renewal.cores) * renewal.perYear }),
    };
    return Object.keys(quotes).length > 0 ? { ...setup, money: { ...setup.money, ...quotes } } : setup;
  }
}
