/** Scripts for PRO tips, with the cmdlets of VMM 2008. */
import type { CommandName } from '../../client/order.tsx';
import { TIP_NAMES, type ProAutomation, type TipChoice } from '../../domain/pro.ts';
import { hostLine, inVmm, vmLine } from './machines.ts';
import { inPowerShell as quoted } from './quoting.ts';
import { nameIn, type Write, type Writer } from './script.ts';

const onTip =
  (cmdlet: string): Write<TipChoice> =>
  (around, { tip, vm, host }) => {
    const source = vm ? [vmLine(around, vm)] : host ? [hostLine(around, host)] : [];
    const of = vm ? '-VM $VM' : host ? '-VMHost $VMHost' : '-VMMServer $VMMServer';
    const named = tip ? ` | where { $_.Name -eq ${quoted(TIP_NAMES[tip])} }` : '';
    return inVmm(
      around,
      ...source,
      `$Tip = Get-PROTip ${of}${named} | select -First 1`,
      `${cmdlet} -PROTip $Tip`,
    );
  };

const LEVELS: Record<ProAutomation, string> = {
  off: 'Off',
  critical: 'CriticalOnly',
  all: 'WarningAndCritical',
};

export const PRO_SCRIPTS = {
  implementTip: onTip('Invoke-PROTip'),
  dismissTip: onTip('Dismiss-PROTip'),
  // The name of this parameter and its values are not checked against the cmdlet reference.
  configurePro: (around, { cluster, automatic }) =>
    inVmm(
      around,
      `$Cluster = Get-VMHostCluster -VMMServer $VMMServer -Name ${quoted(nameIn(around.tables.clusters, cluster))}`,
      `Set-VMHostCluster -VMHostCluster $Cluster -PROAutomationLevel ${LEVELS[automatic]}`,
    ),
} satisfies { [N in CommandName]?: Writer<N> };
