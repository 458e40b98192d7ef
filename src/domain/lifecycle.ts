/** The actions that change or delete a virtual machine: their rows of the catalogue, and their form in a scenario. */
import type { SimMs } from './units.ts';

export type LifecycleJob = 'deleteVm';

export type LifecycleOrder = { at: SimMs; do: 'deleteVm'; vm: string; keepLuns: boolean };

export const LIFECYCLE_ACTIONS = {
  deleteVm: { on: 'vm', path: 'delete', job: 'Remove virtual machine', values: true },
} as const;
