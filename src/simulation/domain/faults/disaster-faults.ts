/** Faults that destroy data. No repair ends them: they end with the jobs of a recovery. */
import type { ArrayId, SiteId } from '../ids.ts';
import type { CatalogueOf } from './fault-info.ts';

type NoFields = Record<never, never>;

export type DisasterFaults = {
  arrayDestroyed: { array: ArrayId };
  siteDestroyed: { site: SiteId };
  datacenterDestroyed: NoFields;
  ransomwareAttack: NoFields;
};

export const DISASTER_FAULTS: CatalogueOf<DisasterFaults> = {
  arrayDestroyed: {
    label: 'Storage destroyed',
    inject: 'Destroy the storage',
    heal: 'Order new hardware',
    cause: '{array} [was|were] destroyed',
    problem: { severity: 'serious', text: 'is destroyed', detail: 'all its data is lost' },
    repair: 'Order a replacement for {array}',
    rule: 'R-2103',
    fields: { array: { is: 'array', label: 'Array, pool or local disks' } },
  },
  siteDestroyed: {
    label: 'Site destroyed',
    inject: 'Destroy a site (fire)',
    heal: 'Order new hardware',
    cause: '{site} [was|were] destroyed',
    problem: { severity: 'serious', text: 'is destroyed', detail: 'its hardware and its data are lost' },
    repair: 'Order new hardware for {site}',
    rule: 'R-2104',
    fields: { site: { is: 'site', label: 'Site' } },
  },
  datacenterDestroyed: {
    label: 'Datacenter destroyed',
    inject: 'Destroy the datacenter (fire)',
    heal: 'Order new hardware',
    cause: 'the datacenter was destroyed',
    problem: { severity: 'serious', text: 'is destroyed', detail: 'its hardware and its data are lost' },
    repair: 'Order new hardware for the datacenter',
    rule: 'R-2104',
    fields: {},
  },
  ransomwareAttack: {
    label: 'Ransomware attack on the domain',
    inject: 'Attack the whole domain (ransomware)',
    heal: 'Contain the attack',
    cause: 'a ransomware attack hit the domain',
    problem: { severity: 'serious', text: 'was attacked by ransomware', detail: 'the domain is compromised' },
    repair: 'Contain the attack',
    rule: 'R-2105',
    fields: {},
  },
};

export const isDisaster = <F extends { readonly kind: string }>(
  fault: F,
): fault is Extract<F, { kind: keyof DisasterFaults }> => Object.hasOwn(DISASTER_FAULTS, fault.kind);
