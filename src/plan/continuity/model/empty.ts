/** What a datacenter lacks before its table says much. */
import { ASSUMED_STORE, storesOf } from '../../../simulation/domain/backup/stores.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import type { Continuity } from './table.ts';

/** With `services`, there is no table. The others are shown beside it. */
export type EmptyState = {
  kind: 'services' | 'stores' | 'placeholder' | 'targets';
  sentence: string;
  button: string;
  /** The section of Setup in which to enter it. */
  section: 'services' | 'protection';
};

const EMPTY_STATES: Record<EmptyState['kind'], Omit<EmptyState, 'kind'>> = {
  services: {
    sentence:
      'Enter what people do with these machines, such as taking orders, to see how long each is down.',
    button: 'Add services',
    section: 'services',
  },
  stores: {
    sentence:
      'No backup is entered, so the disasters are played without one. Enter where your backups are kept.',
    button: 'Add backups',
    section: 'protection',
  },
  placeholder: {
    sentence:
      'Machines without a known role share one row. Enter the services that they provide, each with its targets.',
    button: 'Add services',
    section: 'services',
  },
  targets: {
    sentence:
      'Enter how long each service may be down, and how much work it may lose, to have the results judged.',
    button: 'Add targets',
    section: 'services',
  },
};

export const emptyStateOf = ({ services, copies }: Continuity): EmptyState | null => {
  const lacking = {
    services: services.length === 0,
    stores: !copies.some(({ kind }) => kind === 'store'),
    placeholder: services.some(({ isPlaceholder }) => isPlaceholder),
    targets: services.every(({ targetsFrom }) => targetsFrom === 'none'),
  };
  const kind = (['services', 'stores', 'placeholder', 'targets'] as const).find((it) => lacking[it]);
  return kind ? { kind, ...EMPTY_STATES[kind] } : null;
};

/** Returns a datacenter that has no backup store with the one that we would assume. */
export const withAssumedStore = (setup: Scenario): Scenario =>
  storesOf(setup).length > 0 ? setup : { ...setup, backupStores: [ASSUMED_STORE] };
