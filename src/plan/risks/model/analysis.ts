/**
 * The types of the Risks analysis: which failures a datacenter survives, and which changes fix those that it does not.
 * See docs/risks.md.
 */
import type { NamesInFiles } from '../../../simulation/domain/import/names-in-files.ts';
import type { Assumption, AssumptionTopic } from '../../../simulation/domain/import/assumptions.ts';
import type { ImportEvidence } from '../../../simulation/domain/import/evidence.ts';
import type { SavedHistory } from '../../../simulation/domain/replay/comparison.ts';
import type { Fault, FaultKind } from '../../../simulation/domain/faults.ts';
import type { HostId } from '../../../simulation/domain/ids.ts';
import type { PlanAction } from '../../../simulation/domain/outages/recovery-plan.ts';
import type { NamedFaultFields, TimedAction } from '../../../simulation/domain/scenario.ts';
import type { Watch } from '../../../lib/watch.ts';
import type { CopyLoss } from '../../../simulation/domain/array-replication/loss.ts';
import type { SimMs } from '../../../simulation/domain/units.ts';
import type { AppliedChange, FixCandidate } from '../../../simulation/domain/replay/applied-change.ts';
import type { DisasterRecovery } from './recovery.ts';
import type { DownReason } from '../../../simulation/domain/failures/outcome.ts';

/** In the order in which they are played and listed. */
export const CASE_KINDS = [
  'host',
  'array',
  'site',
  'siteLink',
  'switch',
  'controller',
  'witness',
  'directory',
  'adapter',
  'path',
  'drive',
  'pair',
  'maintenance',
] as const;
export type CaseKind = (typeof CASE_KINDS)[number];

/** A failure to play. Objects are identified by name, because names stay the same in a changed datacenter. */
export type FailureCase = {
  kind: CaseKind;
  /** Completes "the loss of …": "NODE1", "the LAN switch", "NODE2 while NODE1 is in maintenance". */
  subject: string;
  /** The hosts that fail, or whose adapter or path does. With `maintenance`, the first one is in maintenance. */
  hosts: string[];
  /** The failover cluster or VMware cluster that contains everything that fails, if there is one. */
  cluster: string | null;
  /** The faults all occur at the same instant. */
  faults: ({ fault: FaultKind } & NamedFaultFields)[];
};

export const isSingle = ({ kind }: Pick<FailureCase, 'kind'>): boolean =>
  kind !== 'pair' && kind !== 'maintenance';

/** An action of a case, as the API takes it. */
export type CaseStep = { at: SimMs } & (
  | { name: 'injectFault'; args: { fault: Fault } }
  | { name: 'evacuateNode' | 'shutDownHost'; args: { host: HostId } }
  | PlanAction
);

/** `downtimeMs` counts from the failure; null: the item stays down. */
export type DownedItem = { name: string; downtimeMs: SimMs | null };
export type DownedMachine = DownedItem & { isHighlyAvailable: boolean };

/**
 * `down`: a highly available virtual machine or the application of a guest cluster stays down. `unprotected`: only virtual
 * machines that are not highly available do. `unknown`: the case could not be played to an end, see `remark`.
 * `losesDisks`: all run again, but from a copy that lacks a disk.
 */
export type CaseVerdict = 'unaffected' | 'recovers' | 'losesDisks' | 'unprotected' | 'down' | 'unknown';

/**
 * An administrator failed `machines` over to replicas or array copies, `afterMs` after the failure. `workLostMs`: the
 * largest loss among them.
 */
export type ManualFailover = CopyLoss & { machines: number; afterMs: SimMs };

export type CaseCell = {
  verdict: CaseVerdict;
  /** The verdict is certain without a play. No machines are listed, and `settledAt` and `endsAt` are estimates. */
  isCalculated?: true;
  /** The timed actions that were played, for a datacenter file and for the API. Times are those of the datacenter. */
  orders: TimedAction[];
  steps: CaseStep[];
  /** The instant of the failure, that of the last change of availability, and the end of the play. */
  failsAt: SimMs;
  settledAt: SimMs;
  endsAt: SimMs;
  /** All machines that go down, in the order of the datacenter. */
  machines: DownedMachine[];
  /** The applications of guest clusters that go down. */
  applications: DownedItem[];
  /** The other machines, which keep running but wait for their disks. */
  frozen?: DownedItem[];
  /** Why machines stay down, the highly available ones first. */
  reasons: DownReason[];
  failover?: ManualFailover;
  /** After a disaster: the whole way back. All other fields end before anything is replaced or restored. */
  recovery?: DisasterRecovery;
  /** What is unusual about the play, in whole sentences. */
  remark: string | null;
  /** The assumptions of an import that the verdict depends on. */
  caveats: AssumptionTopic[];
};

/** What a result follows from: the files of an import, the files and the user's answers, or also an assumption. */
export type ResultOrigin = 'files' | 'answers' | 'assumed';

/** The assumptions of an import, and the part of its evidence that still holds. */
export type ImportFindings = {
  assumptions: Assumption[];
  evidence: ImportEvidence[];
  /** The nodes that take no virtual machines: they are in maintenance if they are on, and otherwise down. */
  idle: { cluster: string; host: string; isOn: boolean }[];
  /**
   * The objects that were renamed. Everything else uses the current names, but a script for the real cluster needs
   * those in the files.
   */
  renamed: { name: string; inFiles: string }[];
  /** The only names that such a script may use. */
  namesInFiles?: NamesInFiles | undefined;
  /** Something was done in the simulation since the import, so a result need not hold for the real cluster. */
  isChanged: boolean;
  /** Like `isChanged`, for the individual clusters to which a change was applied. */
  changedClusters: string[];
};

export type MemoryLeft = { neededMB: number; leftMB: number };

/**
 * The capacity of an imported cluster without its largest `host`, with all assumptions. `marginsOf` keeps only the
 * figures that the files support.
 */
export type ClusterCapacity = {
  cluster: string;
  host: string;
  /** The number of machines that run, or would with enough memory. */
  machines: number;
  /** The memory that they need with their overhead, and the memory that the other hosts have for machines. */
  assigned: MemoryLeft;
  /** The memory of the largest remaining host. */
  largestMB: number;
  /** The machines with more memory than `largestMB`. `usesMore`: the memory use of their host shows that they need it. */
  oversized: { name: string; ramMB: number; usesMore: boolean }[];
  /** The processor use in the files, as a share of the capacity without the most powerful host. */
  processors: number | null;
  /**
   * How many more hosts bring `processors` down to 1 or less. Left out if none is needed, or the cluster cannot have so
   * many.
   */
  moreHosts?: number;
  /**
   * How many more machines fit while the cluster still has the memory for the loss of any one host. Without `isExact`,
   * more may fit.
   */
  more: { count: number; sizeMB: number; isExact: boolean } | null;
};

/**
 * The impact of a failure: how many stay down, and the longest downtime that ends. Applications count as down only if
 * no machine stays down.
 */
export type CaseLoss = { down: number; longestMs: SimMs; failover?: ManualFailover };

export type Remedy = {
  /** The smallest candidate with which nothing stayed down in any case of the risk; null if there is none. */
  found: FixCandidate | null;
  /** The candidates that did not remove the risk, the smallest first. */
  tried: FixCandidate[];
  /** Only without `found`: what would help but cannot be played, in whole sentences. */
  advice: string;
  /** With `found`, if the cluster waits for a lost node: the longest outage of the worst case, and the wait within it. */
  outage?: { longestMs: SimMs; waitMs: SimMs };
  /** With `found`, in the worst case: how many stay down for other reasons, and the longest outage that ends. */
  after?: CaseLoss;
};

/** Cases in which things stay down for the same reasons. */
export type Risk = {
  kind: CaseKind;
  /** Indexes into `Analysis.cases`. */
  cases: number[];
  /** The risk concerns virtual machines that stay down with their host because they are not highly available. */
  isUnprotected: boolean;
  /** The machines and applications that stay down in any of the cases. */
  machines: string[];
  applications: string[];
  /** The index of the case in which the most stay down, and the reasons in that case. */
  worst: number;
  reasons: DownReason[];
  caveats: AssumptionTopic[];
  /** Only in an imported datacenter. */
  origin?: ResultOrigin;
  /** Null until the changes have been played. */
  remedy: Remedy | null;
};

/**
 * A part that the repairs of a fix candidate put back into service. `name` completes "Repair …". Only a host or a
 * storage pool has a `state`. `isFault`: it was not taken out of service on purpose.
 */
export type BrokenPart = {
  name: string;
  isFault: boolean;
  state?: 'down' | 'in maintenance' | 'out of its cluster' | 'catching up';
};

/** What is known before the first case is played. */
export type Survey = {
  /** The analyzed moment, and the start of the cases, which is later if something such as a failover is in progress. */
  at: SimMs;
  startsAt: SimMs;
  cases: FailureCase[];
  /** The numbers of virtual machines that are available at the start, and of the highly available ones among them. */
  machines: number;
  highlyAvailable: number;
  /** Virtual machines that are down at the start, but were not stopped on purpose. No case counts them. */
  alreadyDown: string[];
  /** Left out if there is nothing to repair. */
  broken?: BrokenPart[];
  /** What is not played, and why, in whole sentences. */
  notes: string[];
  imported?: ImportFindings;
  capacities?: ClusterCapacity[];
  applied?: AppliedChange[];
};

/** `cells` is parallel to `cases`, with null for those that are not played yet. `weakPoints` are the risks. */
export type Analysis = Survey & { cells: (CaseCell | null)[]; weakPoints: Risk[]; isComplete: boolean };

/** A saved datacenter with its state, as the API returns it. `playsAll`: also the cases whose verdict is certain. */
export type RisksJob = {
  saved: SavedHistory & { state: { version: number } };
  singlesOnly?: boolean;
  playsAll?: boolean;
};

/**
 * Runs the analysis, and calls `onProgress` repeatedly with the result so far. An abort through `signal` ends it at once
 * with that result, or with null if there is none.
 */
export type FindRisks = (job: RisksJob, watch: Watch<Analysis>) => Promise<Analysis | null>;

export const staysDown = ({ downtimeMs }: DownedItem): boolean => downtimeMs === null;

/** The longest downtime of those that come back; 0 if there are none. */
export const longestMs = (downed: readonly DownedItem[]): SimMs =>
  downed.reduce((longest, { downtimeMs }) => Math.max(longest, downtimeMs ?? 0), 0);

export const caseLossOf = ({ machines, applications, failover, frozen = [] }: CaseCell): CaseLoss => ({
  down: machines.filter(staysDown).length || applications.filter(staysDown).length,
  longestMs: longestMs([...machines, ...applications, ...frozen]),
  ...(failover && { failover }),
});

/** Whether nothing goes down in a case. Machines may still be frozen for a while. */
export const stopsNothing = ({ verdict, isCalculated, machines, applications }: CaseCell): boolean =>
  verdict !== 'unknown' && !isCalculated && machines.length + applications.length === 0;

/** Returns the played cases that `isWanted` accepts. A case with the verdict `unknown` counts as not played. */
export const playedOf = ({ cases, cells }: Analysis, isWanted: (one: FailureCase) => boolean) =>
  cases.flatMap((one, place) => {
    const cell = cells[place];
    return cell !== null && cell.verdict !== 'unknown' && isWanted(one) ? [{ ...one, cell }] : [];
  });

export const caseVerdictOf = ({
  machines,
  applications,
  failover,
  frozen,
}: Pick<CaseCell, 'machines' | 'applications' | 'failover' | 'frozen'>): CaseVerdict => {
  if (applications.some(staysDown) || machines.some((it) => it.isHighlyAvailable && staysDown(it)))
    return 'down';
  if (machines.some(staysDown)) return 'unprotected';
  if (failover?.missingDisks) return 'losesDisks';
  return frozen || machines.length + applications.length > 0 ? 'recovers' : 'unaffected';
};
