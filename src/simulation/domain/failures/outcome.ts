/** What a failure does to each service, and the steps of the recovery, as they were played. */
import type { SimMs } from '../units.ts';
import type { Assumption as ImportAssumption } from '../import/assumptions.ts';
import type { ServiceHarm, JudgedHarm } from './judge.ts';
import type { StepRole } from './runbook.ts';
import type { Strike, FailureKind } from './strike.ts';
import type { MissingEntry } from '../backup/stores.ts';
import type { EvidenceTopic } from '../import/evidence.ts';
import type { MachineOutcome } from '../backup/outcome.ts';

/** What a service waits for longest. */
export type Wait =
  | 'nothing'
  | 'restart'
  | 'migration'
  | 'updates'
  | 'failover'
  | 'hardware'
  | 'equipment'
  | 'containment'
  | 'directory'
  | 'restore'
  | 'installation'
  | 'noCopy'
  | 'staysDown';

export type ServiceResult = ServiceHarm & {
  waitsFor: Wait;
  /** The last of its machines to come back, or the equipment that it waits for. */
  lastMachine: string | null;
  /** It is back when the directory is, which is then what waits. */
  needsDirectory?: true;
  /** The machines whose copies decide its lost work. */
  losing?: string[];
  /** After an attack: the work lost if the check forces a point before the break-in, where that is more. null: there is none. */
  earlierLostMs?: SimMs | null;
  /** It waits for a failed host, and the memory of the others is only assumed. */
  assumesMemory?: true;
};

/** The worst that any failure of a kind does to a service. `strike` is that failure. */
export type Cell = JudgedHarm<ServiceResult>;

export type StepKind =
  | 'restart'
  | 'decide'
  | 'failOver'
  | 'replace'
  | 'notice'
  | 'contain'
  | 'directory'
  | 'assess'
  | 'backupServer'
  | 'restore'
  | 'mount'
  | 'check'
  | 'copyBack'
  | 'install'
  | 'equipment'
  | 'help'
  | 'repair';

/** The copy that a step uses. A runbook is read on another day, so a point is named by its place among the others. */
export type StepSource = {
  /** The store, or the place of the replicas. */
  name: string;
  point: 'newest' | 'clean' | 'beforeBreakIn';
  /** That of the oldest point that was played, at the failure. */
  ageMs: SimMs;
  /** The machines whose log backups are applied. */
  withLogs: string[];
  /** The copies that are newer, but slower. */
  newer: string[];
};

/** A step of the recovery as it was played. Times count from the failure. */
export type PlayedStep = {
  kind: StepKind;
  text: string;
  /** null: the cluster does it. */
  role: StepRole | null;
  fromMs: SimMs;
  toMs: SimMs;
  /** Its length is an assumption, not a result. */
  isAssumed: boolean;
  /** The figure that decides its length. */
  assumption: Assumption | null;
  /** In the order in which they are taken. */
  machines: string[];
  /** Follows the machines in `text`. */
  copy?: string;
  source?: StepSource;
  /** How to take the step, in sentences. */
  hint?: string;
  /** The services that are back with its end. */
  services: string[];
};

export type CopyFate = 'survives' | 'destroyed' | 'encrypted' | 'partly' | 'unknown';

/** `isStuck`: it has no copy, or in an everyday failure waits for the repair. Nobody waits for a spare domain controller. */
export type HitMachine = Pick<MachineOutcome, 'downtimeMs' | 'by' | 'isSpare'> & {
  name: string;
  isStuck: boolean;
};

/** One failure, played once. `services` is in the order of the rows. */
export type Play = {
  strike: Strike;
  services: ServiceResult[];
  steps: PlayedStep[];
  /** The machines that have no way back, running or not. */
  withoutCopy: string[];
  /** No domain controller survives, and no copy of one. */
  isDirectoryLost: boolean;
  /** What the result of any machine or service depends on, but was not entered. */
  unknown: MissingEntry | null;
  /** Why an import cannot tell the result. An answer to `assumption`, or further files, would decide it. */
  doubt?: { text: string; assumption?: ImportAssumption | undefined; needsFiles?: boolean };
  /** The results follow from the files of an import, which the simulated datacenter does not bear out. */
  isFromFiles?: true;
  hit: HitMachine[];
  /** Why machines wait for the repair. */
  reasons: DownReason[];
  /** No service comes back with its work, so there is nothing to practice. */
  isHopeless?: true;
  /** The recovery needs no person, so there is nothing to practice either. */
  isAutomatic?: true;
  /** After an attack. `tooShort` has the stores that survive, but keep no point from before the break-in. */
  breakIn?: { beforeMs: SimMs; tooShort: string[] };
  /** By the `key` of each row of `copies`. */
  fates: Record<string, CopyFate>;
};

/** `worst` is the strike that its heading opens. It is null, and there are no cells, if there is no service. */
export type Column = { failure: FailureKind; worst: Strike | null; plays: Play[]; cells: Cell[] };

/** A backup store, or the replicas or array copies in one place. */
export type CopyRow = {
  key: string;
  kind: 'store' | 'replicas' | 'arrayCopy';
  name: string;
  place: string;
  contents: string;
  /** The answers to what insurers ask about a store. */
  facts: string | null;
  /** The date of its newest test with a result, if that has failed. */
  failedOn: string | null;
};

export type Assumption = { label: string; value: string };

/**
 * An entry of the engine's diagnosis. `kind` is that of its blocker or obstacle, or what its stopped cluster lacks.
 * `label` says it in a word or two. `causes`: the evidence of an import that explains it.
 */
export type DownReason = {
  kind: string;
  label: string;
  text: string;
  vms: string[];
  isHighlyAvailable: boolean;
  causes?: EvidenceTopic[];
};
