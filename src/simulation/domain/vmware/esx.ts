/** The additional fields of hosts and virtual machines that run VMware ESX. */
import type { GroupId } from '../ids.ts';
import type { SimMs } from '../units.ts';

/** The versions that VMM 2008 manages. */
export const ESX_VERSIONS = ['3.0.2', '3.5', '3.5U2', '3i'] as const;
export type EsxVersion = (typeof ESX_VERSIONS)[number];

export const ESX_NAMES: Record<EsxVersion, string> = {
  '3.0.2': 'ESX 3.0.2',
  '3.5': 'ESX 3.5',
  '3.5U2': 'ESX 3.5 Update 2',
  '3i': 'ESX Server 3i',
};

/** The year of each release. */
export const ESX_YEARS: Record<EsxVersion, number> = {
  '3.0.2': 2007,
  '3.5': 2007,
  '3.5U2': 2008,
  '3i': 2007,
};

export type EsxSettings = {
  version: EsxVersion;
  /** The name of the VirtualCenter server that manages the host. All of its hosts mount all of its datastores. */
  virtualCenter: string;
  /** The name of its VMware cluster, which has no votes and no quorum; null: none. */
  cluster: string | null;
  /** VMware HA is turned on for that cluster. */
  ha: boolean;
  /** Credentials for the host itself were entered. They are not stored. */
  credentials: boolean;
};

export type EsxHost = EsxSettings & {
  /** VMware HA has reported that the host runs, but is cut off from its management network. */
  isolated: boolean;
};

/**
 * `detecting`: the heartbeats of the host are being missed. `placing`: a host is being chosen. `waiting`: no host could
 * start the virtual machine.
 */
export const HA_STEPS = ['detecting', 'placing', 'waiting'] as const;
export type HaRestart = { step: (typeof HA_STEPS)[number]; until: SimMs };

export type EsxVm = {
  /** Its restart priority is not Disabled. This counts only in a cluster with VMware HA. */
  restarts: boolean;
  /** Set from the failure of its host until it is started again. */
  restart: HaRestart | null;
};

/** The placeholder group in the migration record of a VMotion, whose virtual machine has no group. */
export const NO_GROUP: GroupId = 'group:0';

export const isVmotion = ({ group }: { readonly group: GroupId }): boolean => group === NO_GROUP;

type OnEsx<T> = { readonly esx: Readonly<T> | null };

/** Whether VMware HA restarts a virtual machine if its `host` fails. */
export const hasHa = (vm: OnEsx<Pick<EsxVm, 'restarts'>>, host: OnEsx<EsxSettings> | undefined): boolean =>
  vm.esx?.restarts === true && host?.esx?.ha === true;

export const inSameEsxCluster = ({ esx: a }: OnEsx<EsxSettings>, { esx: b }: OnEsx<EsxSettings>): boolean =>
  a !== null && a.cluster !== null && a.cluster === b?.cluster;
