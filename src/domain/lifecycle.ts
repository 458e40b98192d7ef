/** The actions that change or delete a virtual machine: their rows of the catalogue, and their form in a scenario. */
import type { SimMs } from './units.ts';

export type LifecycleJob = 'makeHighlyAvailable' | 'removeHighAvailability' | 'deleteVm';

export type LifecycleOrder =
  | { at: SimMs; do: 'makeHighlyAvailable' | 'removeHighAvailability'; vm: string }
  | { at: SimMs; do: 'deleteVm'; vm: string; keepLuns: boolean };

export const LIFECYCLE_ACTIONS = {
  makeHighlyAvailable: {
    on: 'vm',
    path: 'make-highly-available',
    job: 'Make virtual machine highly available',
  },
  removeHighAvailability: { on: 'vm', path: 'remove-high-availability', job: 'Remove high availability' },
  deleteVm: { on: 'vm', path: 'delete', job: 'Remove virtual machine', values: true },
} as const;
