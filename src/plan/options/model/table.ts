/** The designs with their prices and simulated failures. Nothing here depends on the targets or on the cost of an hour. */

import { sumOf } from '../../../lib/format/numbers.ts';
import type { MissingEntry } from '../../../simulation/domain/backup/stores.ts';
import type { ClusterOs } from '../../../simulation/domain/versions/cluster-os.ts';
import type {
  DesignName,
  DesignShape,
  DesignFamily,
} from '../../../simulation/domain/business-figures/designs.ts';
import type { FigureName } from '../../../simulation/domain/business-figures/money.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import type { Watch } from '../../../lib/watch.ts';
import type { SimMs } from '../../../simulation/domain/units.ts';
import type { FailureCase, CaseCell, RisksJob } from '../../risks/model/analysis.ts';
import type { FixCandidate } from '../../../simulation/domain/replay/applied-change.ts';
import type { InventoryGap } from '../../risks/model/gaps.ts';
import type { TargetRow, RetainableAsset } from '../../../simulation/domain/targets/targets.ts';
import type { OwnTargets } from '../../../simulation/domain/targets/own-targets.ts';
import type { Wait } from '../../../simulation/domain/failures/outcome.ts';
import type { ServiceHarm } from '../../../simulation/domain/failures/judge.ts';
import type { Strike } from '../../../simulation/domain/failures/strike.ts';

/** No design has other backups than today, so ransomware decides nothing, and comes with `site`. */
export const FAILURES = ['host', 'storage', 'array', 'site', 'patching'] as const;
export type FailureKind = (typeof FAILURES)[number];

export const targetRowOf = (kind: FailureKind): TargetRow => (kind === 'array' ? 'site' : kind);

/** The downtime and the lost work of a machine that has no copy left. It exceeds every target, and is never printed. */
export const NO_WAY_BACK: SimMs = Infinity;

export const hasNoWayBack = ({ downtimeMs }: Pick<FailureOutcome, 'downtimeMs'>): boolean =>
  downtimeMs === NO_WAY_BACK;

/** What the worst case of a failure does to the service that it hits hardest, as the table of Risks has it. */
export type FailureOutcome = {
  kind: FailureKind;
  /** Null: unknown, for the reason in `note`. May be `NO_WAY_BACK`. */
  downtimeMs: SimMs | null;
  /** The most saved work that any failure of this kind loses. */
  lostWorkMs: SimMs;
  /** The assumed repair or reaction times within `downtimeMs`. Any entry marks the downtime as assumed. */
  assumed: FigureName[];
  /** How many machines go down, or have no way back. */
  machines: number;
  /** Names the machines without a way back, if others come back. */
  lostMachines?: string;
  /** The outage's cost, in working hours with all machines down, if it begins on a Tuesday morning. 0 without an end. */
  workingHours: number;
  waitsFor: Wait;
  overload?: ServiceHarm['overload'];
  /**
   * The machines restart, but the remaining hosts exceed a limit that new ones must keep. That is only a note.
   * `text` completes "leaves …".
   */
  excess?: { note: string; text: string } | undefined;
  /** It was played without a copy that the real datacenter has, which `note` names. */
  isUpperBound?: true;
  /** What the imported files lack, if that leaves the downtime unknown. */
  gap?: InventoryGap;
  /**
   * Machines need a backup, and the datacenter names no store, as a file from before the stores does. That leaves the
   * downtime unknown. `replaceMs`: how long a restore would wait for hardware, if none is left.
   */
  lacksStore?: { missing: MissingEntry; replaceMs?: SimMs };
  /** An array is down until its repair, and keeps its data. */
  keepsData?: true | undefined;
  /** Only with `site`: what ransomware does to the same design. It has no row and no target. */
  attack?: FailureOutcome | undefined;
  /** The worst case of each other kind of part, such as a switch, or of a whole host. */
  otherParts?: FailureOutcome[];
  isOfLocalDisks?: true;
  /** A few words for the table cell, such as "one switch". */
  note: string | null;
  /** Completes "because …". With several clusters, `cluster` is the one that fails. */
  cause?: string;
  cluster?: string;
  /** Left out where only the files of an import decide, so that the outcome counts for every service. */
  services?: ServiceOutcome[];
  /** The outcome on VMware, where that can differ from the simulated one on Hyper-V. */
  onVmware?: FailureOutcome;
  /** The case that was played, also as All failures would tell it. Null if nothing in the design can fail this way. */
  shown: { strike: Strike; failure: FailureCase; cell: CaseCell } | null;
};

/** Returns what the part that fails in `like` does to the design of `outcome`, so that a switch is not compared with a host. */
export const sameFailureIn = (outcome: FailureOutcome, like: FailureOutcome): FailureOutcome =>
  (outcome.shown && like.shown && outcome.otherParts?.find((it) => partOf(it) === partOf(like))) ?? outcome;

export const partOf = ({ shown }: FailureOutcome) => shown?.strike.part;

/** `cases` has those that some targets would find worst for this service, the longest first. */
export type ServiceOutcome = OwnTargets & { name: string; cases: FailureOutcome[] };

export type FailureOutcomes = Record<FailureKind, FailureOutcome>;

/** `isWindows`: a license of Windows Server, which the company may have already. `isStaff`: a share of salaries. */
export type BillItem = {
  label: string;
  quantity: number;
  unitPrice: number;
  isWindows?: boolean;
  isSystemCenter?: boolean;
  isStaff?: boolean;
  isMigration?: boolean;
  isWork?: boolean;
};

export type BillLine = {
  key:
    | 'hosts'
    | 'storage'
    | 'network'
    | 'licenses'
    | 'upgrade'
    | 'setup'
    | 'retiring'
    | 'planned'
    | 'subscription'
    | 'support'
    | 'running'
    | 'site'
    | 'onCall';
  label: string;
  now: number;
  perYear: number;
  /** They add up to the amount of the line. */
  items: BillItem[];
};

export const staffTimeIn = (lines: readonly BillLine[]): number =>
  sumOf(
    lines.flatMap(({ items }) => items),
    (it) => (it.isStaff ? it.quantity * it.unitPrice : 0),
  );

/** Splits the total of an import by cluster. `shared`: storage, switches, domain controllers and hosts for replicas. */
type ByCluster = {
  clusters: { name: string; machines: number; hosts: number; total: number }[];
  shared: number;
};

/** `share` is null if the files lack the data. */
export type Fullness = { share: number | null; isAssumed: boolean };

/** A cluster of an import. `margin`: how full it is without its largest host; null if no other host takes over. */
export type ClusterRow = {
  name: string;
  /** Shown instead of the name, for a cluster that is yet to be built. */
  label?: string;
  machines: number;
  hosts: { cores: number; ramGB: number }[];
  /** The files do not give the size of the hosts. */
  isGuessed: boolean;
  /** The files give no cores, so two threads count as one core. */
  areCoresGuessed?: boolean;

  /** How many present hosts these replace. */
  replaces: number;
  /** The hosts and memory added to the present ones. */
  added: { hosts: number; ramGB: number };
  margin: { memory: Fullness; processors: Fullness } | null;
};

/** The lines add up to `now` and `perYear`, and those to the `total` of the term. */
export type Bill = {
  now: number;
  perYear: number;
  total: number;
  lines: BillLine[];
  /** The running costs of what is already owned. */
  perYearToday?: number;
  linesToday?: BillLine[];
  /** The extra cost of licenses if the owned ones are tied to their hosts. */
  ifTied?: number;
  byCluster?: ByCluster;
  /** The list price of the hardware and licenses to buy, before any quote. */
  listed?: number;
};

/** The machines of hosts without shared storage join a `cluster`: a new one of these hosts, or a present one. */
export type Regrouping = { hosts: string[]; vms: string[]; cluster: string; isNew: boolean };
/** The owned parts in a rebuilt design: hosts by name, and the numbers of arrays and pool drives. */
export type ReusedHardware = { hosts: string[]; arrays: number; drives: number };

/** The open datacenter, the same with fixes, or one with new hardware for the same machines. */
export type DesignSource =
  | { kind: 'open' }
  // If a second site is closed or single hosts are `regrouped` first, `scenario` is the resulting file. `trial`: the
  // fix candidate.
  | { kind: 'fixed'; trial: FixCandidate; scenario?: Scenario; regrouped?: Regrouping[] }
  | { kind: 'new'; scenario: Scenario; reuses?: ReusedHardware };

export const replacesHosts = (source: DesignSource): boolean => source.kind === 'new' && !source.reuses;

/** Whether most of the design's hosts are bought. */
export const isOnNewHosts = ({ source, rebuilt }: DesignCandidate): boolean =>
  rebuilt ? rebuilt.added > rebuilt.kept : replacesHosts(source);

export const regroupingsOf = (source: DesignSource): Regrouping[] =>
  (source.kind === 'fixed' && source.regrouped) || [];

export const closesSite = (source: DesignSource): boolean =>
  source.kind === 'fixed' && source.scenario !== undefined && !source.regrouped;

/**
 * Whether the design removes nodes from a cluster or regroups hosts. Only an owner can do that, and Risks offers no
 * such fix.
 */
export const isSmaller = (source: DesignSource): boolean =>
  closesSite(source) ||
  regroupingsOf(source).length > 0 ||
  (source.kind === 'fixed' && source.trial.changes.some(({ kind }) => kind === 'oneNodeLess'));

/** The phrases of an order. `keeps`, `retires` and the sites that it `closes` apply only to an owner. */
export type DesignSteps = {
  keeps: string[];
  builds: string[];
  changes: string[];
  retires: string;
  closes: string;
  /** The hosts that it keeps are in several sites already, and its replica site is one more. */
  addsSite?: true;
};

export type DesignCandidate = DesignName & {
  id: string;
  family: DesignFamily;
  source: DesignSource;
  /** Below the name: "2×464 GB". */
  caption: string;
  /** Completes "Buy …", or with fixes "Add …": "a cluster of two nodes", "a second switch". */
  purchase: string;
  /** What an owned datacenter lacks for this design, including fixes that were applied to it earlier. */
  additions?: string;
  /** If nodes leave their cluster: how many of the owned hosts stay in use, and how many of these move to a replica site. */
  keeps?: { hosts: number; of: number; moved: number; besideSite: string; closes?: true };
  /**
   * For a design rebuilt from owned parts: how many owned hosts it keeps, in which `form`, and what else it gives up
   * (`ends`).
   */
  rebuilt?: { kept: number; of: number; added: number; form: string; ends: string[] };
  hosts: number;
  /** All hosts, including owned ones: "2 hosts, each with 16 cores and 64 GB". */
  equipment: string;
  /** Its pools, links and witness, in sentences. */
  details: string;
  /** The servers that its pool can lose, plus one; 0 without a pool. */
  copies: number;
  hasCluster: boolean;
  shape: DesignShape;
  /** Only for an import. */
  clusters?: ClusterRow[];
  /** The import knows the size of no host, so these are a placeholder, and none is owned. */
  isProposed?: true;
  steps: DesignSteps;
  /** Whether it gives up the shared storage or the platform of the open datacenter. */
  replaces: Record<RetainableAsset, boolean>;
  /** It keeps running on VMware. */
  staysOnVmware?: true;
  /** The yearly price for today's hosts, and their cores as a `share` of those of this design. */
  renewal?: { perYear: number; isQuoted: boolean; share: number };
  /** `bought`: if everything is bought new. `owned`: if the open datacenter is already owned. */
  bills: { bought: Bill; owned: Bill };

  /** Further conditions, in whole sentences. */
  caveats: string[];
  /** The outcomes simulated so far. */
  outcomes: Partial<FailureOutcomes>;
};

/**
 * Whether the open datacenter only stands in for hosts that an import could not read. It is then compared with nothing,
 * unless no other design can be built.
 */
export const hasPlaceholder = (designs: readonly DesignCandidate[]): boolean =>
  designs.length > 1 && designs[0].isProposed === true;

/** The open datacenter comes first. Designs with fixes are added once its failures are known. */
export type DesignTable = {
  currency: string;
  years: number;
  machines: number;
  /** What the running machines take at their peak. */
  demand: { ramMB: number; vcpus: number; busy: number };
  /** The licenses that the open datacenter needs, which its owner is assumed to have. */
  licenses: string;
  /** The hardware and licenses of the open datacenter, bought new. */
  listPrice: number;
  os: ClusterOs;
  designs: DesignCandidate[];
  /** Counts of outcomes, for a progress bar. */
  played: number;
  of: number;
  /** No further design will be added. */
  isListed?: boolean;
  isComplete: boolean;
  /** Something is broken now, and the table describes the repaired datacenter. */
  isRepaired?: boolean;
  /** Some service has targets of its own, which also apply where a risk is otherwise accepted. */
  hasOwnTargets?: boolean;
  /** Why a standard design or a fix could not be built. */
  leftOut?: string[];
};

/** `onProgress` gets the prices first, then the table so far. Resolves to null without machines. */
export type PlayDesigns = (job: RisksJob, watch: Watch<DesignTable>) => Promise<DesignTable | null>;
