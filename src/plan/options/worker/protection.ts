/** The combinations of backups that a suggestion may buy for a design. */
import type { ProtectionKind } from '../../../simulation/domain/replay/changes.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { PROTECTIONS } from '../../../simulation/what-if/changes/backups.ts';
import { holdsData } from '../../../simulation/domain/backup/disaster.ts';
import { type ScenarioStore, storesOf, MAX_STORES } from '../../../simulation/domain/backup/stores.ts';
import { storeKindOf } from '../../../simulation/domain/backup/store-kinds.ts';
import type { Biller } from '../../bill/worker/biller.ts';
import { billOf } from '../../bill/model/bill.ts';

/** A replica host outside the domain is not among them: its points are all younger than a break-in. */
export const PURCHASES = ['rotatedDisks', 'secondNas', 'immutableServer', 'cloud', 'provider'] as const;

/** Added only where they help. The settings are free, and spares cost the same in every design. */
export const EXTRAS = ['keepLonger', 'frequentTapes', 'logs', 'runMachines', 'spares'] as const;

/** `price` is what it adds over the term. */
export type ProtectionSet = { kinds: ProtectionKind[]; price: number };

/** Copies only what these changes touch. `applied` has those that were possible. */
export const protectedBy = (setup: Scenario, kinds: readonly ProtectionKind[]) => {
  if (kinds.length === 0) return { setup, applied: [] };
  const { backupStores, equipment } = setup;
  const draft = { ...setup, ...structuredClone({ backupStores, equipment }) };
  return { setup: draft, applied: kinds.filter((kind) => PROTECTIONS[kind](draft)) };
};

/** Returns whether stores give all data a backup off site, and one that ransomware cannot reach. A provider's copy is a replica. */
const safetyIn = ({ hosts, vms }: Scenario) => {
  const siteOf = new Map(hosts.map(({ name, site }) => [name, site]));
  const withData = vms.filter(holdsData);
  return (stores: readonly ScenarioStore[]): boolean => {
    const backups = stores.filter((it) => storeKindOf(it) !== 'provider');
    return withData.every(({ name, on }) => {
      const own = backups.filter(({ machines }) => machines?.includes(name) ?? true);
      return (
        own.some(({ outside, site }) => (site ? site !== siteOf.get(on) : outside)) &&
        own.some(({ protection = 'online' }) => protection !== 'online')
      );
    });
  };
};

/** Returns the combinations that make a design safe, the cheapest first. */
export const protectionSetsFor = (design: Scenario, biller: Biller): ProtectionSet[] => {
  const totalOf = (setup: Scenario) =>
    billOf(biller.protectionOf(setup), biller.baseline.pricing.money.termYears).total;
  const [before, stores, suffice] = [totalOf(design), storesOf(design), safetyIn(design)];
  let sets = [{ kinds: [] as ProtectionKind[], price: 0, stores }];
  for (const kind of PURCHASES) {
    const { setup, applied } = protectedBy(design, [kind]);
    if (applied.length === 0) continue;
    const [price, added] = [totalOf(setup) - before, storesOf(setup).slice(stores.length)];
    sets = sets.flatMap((it) => [
      it,
      { kinds: [...it.kinds, kind], price: it.price + price, stores: [...it.stores, ...added] },
    ]);
  }
  return sets
    .filter((it) => it.stores.length <= MAX_STORES && suffice(it.stores))
    .sort((a, b) => a.price - b.price || a.kinds.length - b.kinds.length);
};
