/** A physical server as a baseline measured it, and what follows from its words. All factors are our own model. */
import type { AppKey, GuestKey } from '../machines/guests.ts';
import type { CurveKey } from '../load/curves.ts';

export type Server = {
  name: string;
  model: string;
  cores: number;
  ghz: number;
  memoryMB: number;
  system: string;
  /** Percent of all cores. */
  cpuAverage: number;
  cpuPeak: number;
  usedMB: number;
  diskMB: number;
  iopsAverage: number;
  iopsPeak: number;
  mbps: number;
  curve: CurveKey;
  /** What ties it to its hardware, or makes its conversion harder; empty: nothing. */
  obstacle: string;
  app: AppKey;
};

/** Load is counted in cores of a Xeon 5400 at this speed. */
export const HOST_GHZ = 2.33;

/** Work per clock cycle, compared with the Core generation: Opteron, then Pentium 4 and older. */
const GENERATIONS: readonly [model: RegExp, factor: number][] = [
  [/opteron|\b(2970|6950|r805|r905|dl[1-5][2-8]5)\b/i, 0.8],
  [/pentium|netburst|\b(pe ?)?([124-8][3-8][05]0|[3678]50)\b(?! ?m\d)|\bg[1-4]p?\b/i, 0.5],
];

/** An unknown model counts as Core, which asks for the most hosts. A number alone is taken for a PowerEdge. */
const generationOf = (model: string): number => GENERATIONS.find(([is]) => is.test(model))?.[1] ?? 1;

/** How many processors of a host do the work of the whole server. */
export const capacityOf = ({ cores, ghz, model }: Server): number =>
  (cores * ghz * generationOf(model)) / HOST_GHZ;

/** `isStandIn`: the simulation has no profile of the system, and takes that of the nearest one. */
type System = { guest: GuestKey; isStandIn?: true };

const SYSTEMS: readonly [name: RegExp, system: System][] = [
  [/suse|sles/i, { guest: 'sles-10' }],
  [/linux|red ?hat|rhel|centos|debian|ubuntu/i, { guest: 'sles-10', isStandIn: true }],
  [/2008.*core|core.*2008/i, { guest: 'windows-2008-core' }],
  [/2008|2k8/i, { guest: 'windows-2008-full' }],
  [/2003|2k3/i, { guest: 'windows-2003-r2' }],
  [/2000|w(in)?2k\b/i, { guest: 'windows-2000' }],
  [/xp\b/i, { guest: 'windows-xp' }],
  [/vista/i, { guest: 'windows-vista' }],
  [/(^|win.*)20[12]\d/i, { guest: 'windows-2008-full', isStandIn: true }],
  [/win(dows)? ?(7|8|1[01])\b/i, { guest: 'windows-vista', isStandIn: true }],
];

/** Returns null for a system that Hyper-V does not support, such as Windows NT 4.0 or NetWare. */
export const systemOf = (name: string): System | null =>
  /\bnt\b|netware|solaris|aix|hp-ux|bsd|esx/i.test(name)
    ? null
    : (SYSTEMS.find(([is]) => is.test(name))?.[1] ?? null);

const ROLES: readonly [words: RegExp, app: AppKey][] = [
  [/(^|[^a-z])(dc|ad)([^a-z]|$)|domain|directory/, 'domain-controller'],
  [/dns/, 'dns'],
  [/sql|db|database/, 'sql-server'],
  [/mail|exch/, 'exchange'],
  [/portal|sharepoint|intranet/, 'sharepoint'],
  [/img|image|static/, 'web-static'],
  [/proxy/, 'proxy'],
  [/web|www|iis/, 'web-aspnet'],
  [/file|(^|[^a-z])fs([^a-z]|$)/, 'file-server'],
  [/print|prt/, 'print'],
  [/term|citrix/, 'terminal-server'],
  [/mon(itor|[^a-z]|$)|scom|vmm|manage/, 'scvmm'],
];

/** The application that the role or the name of a server suggests. */
export const appOf = (words: string): AppKey =>
  ROLES.find(([is]) => is.test(words.toLowerCase()))?.[1] ?? 'line-of-business';
