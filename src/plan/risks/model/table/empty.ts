/** What a datacenter lacks before its table says much. */
import { playsIn } from './columns.ts';
import type { RiskTable } from './table.ts';
import type { MissingEntry } from '../../../../simulation/domain/backup/stores.ts';

/** With `services`, there is no table. The others are shown beside it. */
export type EmptyState = {
  kind: 'services' | 'stores' | 'place' | 'role' | 'test' | 'placeholder' | 'targets';
  sentence: string;
  button: string;
  /** The section of Setup in which to enter it. */
  section: 'services' | 'protection' | 'hosts' | 'machines';
};

const EMPTY_STATES: Record<EmptyState['kind'], Omit<EmptyState, 'kind'>> = {
  services: {
    sentence:
      'Enter what people do with these machines, such as taking orders, to see how long each is down.',
    button: 'Add services',
    section: 'services',
  },
  stores: {
    sentence: 'Enter where your backups are kept, or that you have none.',
    button: 'Enter backups',
    section: 'protection',
  },
  place: {
    sentence: 'Enter the place of each backup store and physical server.',
    button: 'Enter places',
    section: 'protection',
  },
  role: {
    sentence: 'Choose the role of each domain controller, and give one of them a backup.',
    button: 'Choose roles',
    section: 'machines',
  },
  test: {
    sentence: 'Repair the backup whose test failed, and record a test that passes.',
    button: 'Enter a test',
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

const stateOf = (kind: EmptyState['kind']): EmptyState => ({ kind, ...EMPTY_STATES[kind] });

export const lackingFor = ({ copies, unplaced }: RiskTable, missing: MissingEntry): EmptyState => {
  const isOfServer = missing === 'place' && !copies.some(({ name }) => unplaced.includes(name));
  return { ...stateOf(missing === 'backups' ? 'stores' : missing), ...(isOfServer && { section: 'hosts' }) };
};

export const emptyStateOf = (table: RiskTable): EmptyState | null => {
  const { services } = table;
  if (services.length === 0) return stateOf('services');
  const missing = (['backups', 'place', 'role', 'test'] as const).find((it) =>
    playsIn(table).some(({ unknown }) => unknown === it),
  );
  if (missing) return lackingFor(table, missing);
  if (services.some(({ isPlaceholder }) => isPlaceholder)) return stateOf('placeholder');
  return services.some(({ hasTargets }) => hasTargets) ? null : stateOf('targets');
};
