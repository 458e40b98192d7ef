/** Scripts for the settings of placement, with the cmdlets of VMM. */
import type { CommandName } from '../../console/api-hooks/run-action.tsx';
import { GOAL_VALUES } from '../../simulation/domain/terms/vmm-names.ts';
import { clusterLines, hostLines, inVmm } from './machines.ts';
import type { NoScript, ScriptWriter } from './script.ts';
import { inLab, NO_PARAMETERS, parameters } from './vmm-parameters.ts';

const UNCHANGED: NoScript = { none: 'There is nothing to change.' };

export const PLACEMENT_SCRIPTS = {
  configurePlacement: (context, settings) => {
    const set = parameters({
      PlacementGoal: settings.goal && GOAL_VALUES[settings.goal],
      CPUPriority: settings.cpuWeight,
      MemoryPriority: settings.memoryWeight,
      DiskIOPriority: settings.diskWeight,
      NetworkPriority: settings.networkWeight,
    });
    return set === ''
      ? UNCHANGED
      : inVmm(context, inLab(`Set-VMMServer -VMMServer $VMMServer${set}`, NO_PARAMETERS));
  },
  configureHostReserves: (context, { host, ...reserves }) => {
    const set = parameters({
      CPUPercentageReserve: reserves.cpuPercent,
      MemoryReserveMB: reserves.memoryMB,
      DiskSpaceReserveMB: reserves.diskSpaceMB,
      MaxDiskIOReservation: reserves.maximumIops,
      NetworkPercentageReserve: reserves.networkPercent,
    });
    const line = `Set-VMHost -VMHost $VMHost -OverrideHostGroupReserves $true${set}`;
    return set === '' ? UNCHANGED : inVmm(context, hostLines(context, host), line);
  },
  configureClusterReserve: (context, { cluster, nodes }) =>
    inVmm(
      context,
      clusterLines(context, cluster),
      `Set-VMHostCluster -VMHostCluster $Cluster -ClusterReserve ${nodes}`,
    ),
} satisfies { [N in CommandName]?: ScriptWriter<N> };
