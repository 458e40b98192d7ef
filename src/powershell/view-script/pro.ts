/** Scripts for PRO tips, with the cmdlets of VMM 2008. */
import type { CommandName } from '../../console/api-hooks/run-action.tsx';
import type { ActionArgs } from '../../simulation/domain/actions.ts';
import { isTipOpen, TIP_NAMES, TIP_STATES } from '../../simulation/domain/load/pro.ts';
import { PRO_LEVELS } from '../../simulation/domain/terms/vmm-names.ts';
import { exactlyOne } from '../../simulation/domain/text/powershell.ts';
import { invented } from './invented-names.ts';
import { clusterLines, hostLines, inVmm, vmLines } from './machines.ts';
import { inPowerShell as quoted } from './quoting.ts';
import { nameOrId, type ScriptContext, type WriteScript, type ScriptWriter } from './script.ts';
import { inLab, NO_PARAMETERS } from './vmm-parameters.ts';

type TipChoice = ActionArgs['implementTip'];

const ENDED = TIP_STATES.filter((state) => !isTipOpen({ state }));

/** Completes a choice with the tip that the action would take, so that the script names it. */
const chosenTip = ({ tips = [] }: ScriptContext, choice: TipChoice, needsRemedy: boolean): TipChoice => {
  if (choice.tip && (choice.vm ?? choice.host ?? choice.array)) return choice;
  const found = tips.find(
    (it) =>
      isTipOpen(it) &&
      it.state !== 'Running' &&
      (it.remedy !== null || !needsRemedy) &&
      it.kind === (choice.tip ?? it.kind) &&
      (['vm', 'host', 'array'] as const).every((source) => it[source] === (choice[source] ?? it[source])),
  );
  return found
    ? { tip: found.kind, vm: found.vm, host: found.host, array: found.array }
    : { ...choice, tip: null };
};

const onTip =
  (cmdlet: string, needsRemedy: boolean): WriteScript<TipChoice> =>
  (context, choice) => {
    const { tip, vm, host, array } = chosenTip(context, choice, needsRemedy);
    if (!tip) return { none: 'No such tip is open.' };
    const source = vm ? vmLines(context, vm) : host ? hostLines(context, host) : [];
    const of = vm ? '-VM $VM' : host ? '-VMHost $VMHost' : '-VMMServer $VMMServer';
    const tests = [
      `$_.Name -eq ${quoted(TIP_NAMES[tip] + invented(context, 'this tip'))}`,
      ...(array ? [`$_.Source -eq ${quoted(nameOrId(context.tables.arrays, array))}`] : []),
      `${ENDED.map(quoted).join(', ')} -notcontains $_.State`,
    ];
    const find = exactlyOne('$Tip', `Get-PROTip ${of} | where { ${tests.join(' -and ')} }`, 'open tip');
    return inVmm(context, source, find, `${cmdlet} -PROTip $Tip -RunAsynchronously`);
  };

export const PRO_SCRIPTS = {
  implementTip: onTip('Invoke-PROTip', true),
  dismissTip: onTip('Dismiss-PROTip', false),
  configurePro: (context, { cluster, automatic }) =>
    inVmm(
      context,
      clusterLines(context, cluster),
      inLab(
        `Set-VMHostCluster -VMHostCluster $Cluster -PROAutomationLevel ${PRO_LEVELS[automatic]}`,
        NO_PARAMETERS,
      ),
    ),
} satisfies { [N in CommandName]?: ScriptWriter<N> };
