/** The settings of a service in files and actions, and their limits. */
import type { GuestClusterId, ServerId, VmId } from '../ids.ts';
import type { Assumable } from '../setup/assumed.ts';
import { DAY } from '../units.ts';
import type { Service } from './service.ts';

export const SERVICE_LIMITS = {
  services: 100,
  machines: 10_000,
  parts: 100,
  users: 1_000_000,
  waitMs: 7 * DAY,
  costPerHour: 100_000_000,
  targetMinutes: 525_600,
};

export type MachineLists<Vm = VmId, Guests = GuestClusterId, Server = ServerId> = {
  vms: Vm[];
  guestClusters: Guests[];
  servers: Server[];
};

type Own = Omit<Service, 'machines' | 'parts' | 'from' | 'until'>;

export type ScenarioService = Own &
  MachineLists<string, string, string> &
  Assumable & {
    parts?: string[][] | undefined;
    /** All of its machines were deleted. */
    hasNoMachines?: boolean | undefined;
  };

export const DEFAULT_SERVICE: Omit<Own, 'name'> = {
  split: false,
  needs: [],
  uses: [],
  users: 50,
  curve: 'office',
  client: 'browser',
  workLostPercent: 10,
  salesLostPercent: 0,
};

/** Setup edits its rows in place, and the proposed dependencies of all datacenters are the same objects. */
export const withOwnDependencies = <S extends Pick<Own, 'needs' | 'uses'>>(service: S): S =>
  JSON.parse(JSON.stringify(service)) as S;

/** Sorts machines into the lists that an action takes. */
export const listsOf = (machines: readonly string[]): MachineLists => ({
  vms: machines.filter((id): id is VmId => id.startsWith('vm:')),
  guestClusters: machines.filter((id): id is GuestClusterId => id.startsWith('guestCluster:')),
  servers: machines.filter((id): id is ServerId => id.startsWith('server:')),
});
