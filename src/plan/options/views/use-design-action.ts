/** The action Use this design, which applies the recommended fixes or opens the recommended design. */
import { useReplacement } from '../../../console/api-hooks/commands.ts';
import type { Designs } from './use-designs.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { openedFile } from '../model/opened.ts';
import type { DesignSource } from '../model/table.ts';
import { useReadOnly } from '../../../console/store/selectors/rows.ts';
import { useNotify } from '../../../console/ui/layout/notices.tsx';
import type { Action } from '../../../console/ui/menus/action.ts';
import { isCompared, withHourCost, type ComparedDesigns } from './compared.ts';

type OtherDesign = Exclude<DesignSource, { kind: 'open' }>;

/** Opens a design as a datacenter. Rejects with the reason if nothing was opened. */
export type OpenDesign = (source: OtherDesign) => Promise<unknown>;

const withMoneyAndTargets = (
  scenario: Scenario,
  { money, decision, targetsAssumed }: ComparedDesigns,
): Scenario => ({
  ...openedFile(withHourCost(scenario, money), decision),
  targetsAssumed,
});

/** Returns undefined unless a design other than the open one is recommended. */
export const useDesignAction = (run: Designs, openDesign: OpenDesign): Action | undefined => {
  const [notify, readOnly] = [useNotify(), useReadOnly()];
  const opening = useReplacement(openDesign);
  const recommended = run.decision?.recommended;
  const source = recommended?.design.source;
  if (!isCompared(run) || !source || source.kind === 'open') return undefined;
  const open = (other: OtherDesign) =>
    void opening
      .mutateAsync(other.scenario ? { ...other, scenario: withMoneyAndTargets(other.scenario, run) } : other)
      .then(
        () =>
          recommended.key === 'stay' &&
          other.kind === 'new' &&
          notify({
            kind: 'info',
            title: 'The design runs Hyper-V here',
            text: 'Its price on VMware stays with the earlier datacenter.',
          }),
      )
      .catch(({ message }: Error) =>
        notify({ kind: 'error', title: 'The design was not opened', text: message }),
      );
  return {
    id: 'design',
    label: opening.isPending ? 'Opening the design…' : 'Use this design',
    disabled:
      readOnly ??
      (opening.isPending || run.isBusy ? 'Wait until the work in progress is finished.' : undefined),
    run: () => open(source),
  };
};
