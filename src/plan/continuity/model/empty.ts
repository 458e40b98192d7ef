/** What a datacenter lacks before its table says much. */
import type { Continuity } from './table.ts';

export type EmptyState = {
  kind: 'services' | 'stores' | 'targets';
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
    targets: services.every(({ targetsFrom }) => targetsFrom === 'none'),
  };
  const kind = (['services', 'stores', 'targets'] as const).find((it) => lacking[it]);
  return kind ? { kind, ...EMPTY_STATES[kind] } : null;
};
