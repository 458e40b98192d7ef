/** A setup whose hosts and storage are decided, and to which a search adds backups. */
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import type { Design } from '../../../simulation/domain/business-figures/designs.ts';
import type { Baseline } from '../../bill/worker/baseline.ts';
import type { Bill } from '../../bill/model/bill.ts';
import type { Biller } from '../../bill/worker/biller.ts';
import { type ProtectionSet, protectionSetsFor, protectedBy } from './protection.ts';
import type { Work } from './play-cache.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { reusedBy, hostSizesOf } from '../../bill/worker/bill-input.ts';
import type { ProtectionKind } from '../../../simulation/domain/replay/changes.ts';
import { remembered } from '../../../lib/remembered.ts';

const hostSitesIn = ({ hosts }: Scenario): number => new Set(hosts.map(({ site }) => site)).size;

/** Whether a design gives up the shared storage that is owned. */
export const replacesStorage = ({ arrays }: Design, { owned, isProposed }: Baseline): boolean => {
  const shared = isProposed ? [] : (owned?.arrays.filter(({ holds }) => holds === 'machines') ?? []);
  return (
    shared.length > 0 &&
    !arrays.some(
      (it) =>
        it.holds === 'machines' && shared.some(({ name, model }) => name === it.name && model === it.model),
    )
  );
};

export class HardwareDesign {
  readonly setup: Scenario;
  readonly bill: Bill;
  readonly replacesStorage: boolean;
  /** It has every host that is owned. */
  readonly keepsHosts: boolean;
  /** It leaves an owned site without hosts. */
  readonly leavesSite: boolean;
  readonly #biller: Biller;
  readonly #protected = new Map<string, Scenario>();
  #sets: ProtectionSet[] | undefined;
  #copies: HardwareDesign[] | undefined;
  /** Builds the same with replicas or a second site. Those cost more, so they are only built once this one falls short. */
  buildCopies: (() => Work<HardwareDesign[]>) | undefined;

  constructor(setup: Scenario, world: World, biller: Biller) {
    const [{ design }, { baseline, today }] = [biller.designOf(setup, world), biller];
    [this.setup, this.bill, this.#biller] = [setup, biller.billOf(setup, world), biller];
    this.replacesStorage = replacesStorage(design, baseline);
    this.keepsHosts =
      baseline.owned !== undefined &&
      reusedBy(design, baseline.owned).hosts.length === hostSizesOf(baseline.owned).length;
    this.leavesSite =
      baseline.owned !== undefined &&
      baseline.writtenOff.size === 0 &&
      hostSitesIn(setup) < hostSitesIn(today);
  }

  get price(): number {
    return this.bill.total;
  }

  protectionSets(): readonly ProtectionSet[] {
    return (this.#sets ??= protectionSetsFor(this.setup, this.#biller));
  }

  /** Returns the same object for the same changes, so that what was played on it is found at once. */
  protectedBy(kinds: readonly ProtectionKind[]): Scenario {
    return remembered(this.#protected, kinds.join(), () => protectedBy(this.setup, kinds).setup);
  }

  *withCopies(): Work<HardwareDesign[]> {
    return (this.#copies ??= this.buildCopies ? yield* this.buildCopies() : []);
  }
}
