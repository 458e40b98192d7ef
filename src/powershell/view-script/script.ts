/** The parts of a script, and the types of the functions that write them. */
import type { ScriptArgs, ScriptAction } from '../../api/client/script-action.ts';
import type { CommandName } from '../../console/api-hooks/run-action.tsx';
import type { ClusterId, HostId, VmId } from '../../simulation/domain/ids.ts';
import type { UpdateForecast } from '../../simulation/domain/hosts/updates.ts';
import type { ProTip } from '../../simulation/domain/load/pro.ts';
import type { NamesInFiles } from '../../simulation/domain/import/names-in-files.ts';
import type { Tables } from '../../console/store/datacenter-store.ts';

/** The shells, which differ in commands and quoting. */
export type Shell = 'vmm' | 'failoverClusters' | 'powerShell' | 'exchange' | 'prompt';

/** `on` is the computer where the lines must run, or null for any management computer. */
export type ScriptPart = { shell: Shell; on: string | null; lines: readonly string[] };

/**
 * `none` says why there is no script. `byHand` has the commands for the other steps, which alone would not do what the
 * dialog does.
 */
export type NoScript = { none: string; byHand?: readonly ScriptPart[] };

/** Returns the parts as a script, unless there are reasons why they fall short of the dialog. */
export const scriptUnless = (
  reasons: readonly string[],
  parts: readonly ScriptPart[],
): readonly ScriptPart[] | NoScript => {
  if (reasons.length === 0) return parts;
  return { none: reasons.join(' '), ...(parts.length > 0 && { byHand: parts }) };
};

export const scriptPartsOf = (script: readonly ScriptPart[] | NoScript): readonly ScriptPart[] =>
  'none' in script ? (script.byHand ?? []) : script;

export const noScriptForRemoved = (what: string): NoScript => ({ none: `This ${what} no longer exists.` });

/** Where a virtual machine moves in an evacuation, as chosen by the simulation. */
export type EvacuationDestination = { vm: VmId; to: HostId | null; stays: boolean; isLive: boolean };

export type ScriptContext = {
  tables: Tables;
  destinations: readonly EvacuationDestination[] | null;
  /** The node order and moves of a rolling update, as chosen by the simulation. */
  update?: Pick<UpdateForecast, 'nodes' | 'moves'> | null;
  /** The names of the recovery points of one replica, the latest first. */
  recoveryPoints?: { vm: VmId; names: readonly string[] } | undefined;
  /** The PRO tips, for an action that leaves the choice among them to the simulation. */
  tips?: readonly ProTip[] | undefined;
  /** Set for an import. */
  namesInFiles?: NamesInFiles | undefined;
  /** All actions of the script, for a part that needs what an earlier one creates. */
  orders?: readonly ScriptAction[];
};

/** Writes the script for commands with these arguments. */
export type WriteScript<A> = (context: ScriptContext, args: A) => readonly ScriptPart[] | NoScript;
export type ScriptWriter<N extends CommandName> = WriteScript<ScriptArgs<N>>;

/** The name of an object, or the id if it no longer exists. */
export const nameOrId = (table: ReadonlyMap<string, { name: string }>, id: string): string =>
  table.get(id)?.name ?? id;

/** Cmdlets that are functions of a module, as for storage or group sets, do not see the `$ErrorActionPreference` of a script. */
export const STOP = '-ErrorAction Stop';

export const clusterOfHost = ({ tables }: ScriptContext, host: HostId): ClusterId | null =>
  tables.hosts.get(host)?.cluster ?? null;
