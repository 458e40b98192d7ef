/** The move of a virtual machine with its files: to another LUN, to a single host or to another cluster. */
import type { ActionArgs } from '../actions.ts';
import type { DurationEstimate, WithWarnings } from '../forecasts/forecast.ts';
import type { FlowId, HostId, JobId, LunId } from '../ids.ts';
import type { Refusal } from '../refusals.ts';
import type { SimMs } from '../units.ts';

/** `network`: the files are copied to another LUN. `san`: the LUNs are presented to the target instead. */
export type Transfer = 'network' | 'san';
export const TRANSFERS = ['network', 'san'] as const satisfies readonly Transfer[];

/** Null fields are chosen automatically. A null `to` keeps the virtual machine on its host. */
export type MoveChoice = Omit<ActionArgs['moveVm'], 'forecast'>;

/**
 * A move in progress. The complete virtual machine is at the source until the transfer ends, and at the target
 * afterward.
 */
export type VmMove = {
  job: JobId;
  from: HostId;
  to: HostId;
  /** The LUN that receives the files; null in a SAN transfer. */
  lun: LunId | null;
  /** Whether the machine is highly available afterward. */
  clustered: boolean;
  /**
   * Whether the machine was running, or its cluster was trying to start it. It then runs at the end, even if the move
   * fails.
   */
  resumes: boolean;
  stage: 'queued' | 'saving' | 'transferring' | 'restoring';
  /** Set for a storage migration or shared-nothing live migration, during which the machine keeps running. */
  live?: true;
  /** Set if the machine is converted from ESX to Hyper-V. It stays off if that fails. */
  converts?: true;
  since: SimMs;
  /** Null before the transfer, and once it has ended. */
  flow: FlowId | null;
  /** The space that the copy takes on `lun`, MiB. */
  reservedMB: number;
};

/** What a move would do if it were started now. */
export type MoveForecast = WithWarnings & {
  /** Why the move would be refused. The other fields still describe the choices. */
  refusal: Refusal | null;
  transfer: Transfer;
  /** Why a SAN transfer is not possible; null if it is. */
  noSan: Refusal | null;
  /** In a network transfer, the LUN that would receive the files; null: a new one. */
  lun: LunId | null;
  /** The target's LUNs, then those that could be presented to it. */
  luns: { lun: LunId; freeMB: number; refusal: Refusal | null }[];
  /** The name and size of a new LUN. */
  newLun: { name: string; sizeMB: number };
  /** The size of its files, MiB. */
  filesMB: number;
  clustered: boolean;
  resumes: boolean;
  /** Set if the machine keeps running throughout. */
  live?: true;
  /** The job's duration, which is also the downtime unless the move is live; null if it is refused or would fail. */
  duration: DurationEstimate | null;
  /** Why the job would fail; null if it would not. */
  failure: string | null;
};
