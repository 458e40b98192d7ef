/** What the user can do with an option. Each change opens the datacenter anew, and Undo takes it back. */
import type { StoredOption, Scenario } from '../../../simulation/domain/scenario.ts';
import { type PlanOption, ownKeyOf } from '../model/option.ts';
import {
  type EditedOption,
  MAX_OPTIONS,
  freeOptionName,
  optionNameProblem,
  COLUMN_NAMES,
  billedNameOf,
} from '../../../simulation/domain/targets/options.ts';
import type { OptionsRun } from './use-options.ts';
import { useNotify } from '../../../console/ui/layout/notices.tsx';
import { useReadOnly } from '../../../console/store/selectors/rows.ts';
import { useReplacement } from '../../../console/api-hooks/commands.ts';
import { tidyProposal, type TypedPrice } from '../../../simulation/domain/targets/proposal.ts';
import { countsIn, pricesAfter } from '../../bill/model/entries.ts';

/** Each rejects with the reason if nothing was changed. */
export type OptionTools = {
  /** Adds an option, puts it in the place of the one it `replaces`, or with null removes that. */
  store: (option: StoredOption | null, replaces?: string) => Promise<unknown>;
  open: (setup: Scenario) => Promise<unknown>;
  build: (option: PlanOption, today: Scenario) => Promise<unknown>;
  edit: (option: EditedOption) => void;
  onPlatform: (setup: Scenario, today: Scenario, staysOnVmware: boolean) => Promise<Scenario>;
};

export const useOptionActions = (
  tools: OptionTools,
  { setup, entries }: OptionsRun,
  onShow: (key: string | null) => void,
) => {
  const [notify, readOnly] = [useNotify(), useReadOnly()];
  const { mutateAsync, isPending } = useReplacement((work: () => Promise<unknown>) => work());
  const attempt = (work: () => Promise<unknown>) =>
    void mutateAsync(work).catch(({ message }: Error) =>
      notify({ kind: 'error', title: 'Nothing was changed', text: message }),
    );
  const storedOf = (name: string) => setup!.options!.find((it) => it.name === name)!;
  const replace = (name: string, next: StoredOption | null) =>
    attempt(async () => {
      const [{ ownLines = [], unitPrices = [] }, billed] = [entries.entries, billedNameOf(storedOf(name))];
      const isOfOthers = ({ option }: TypedPrice) => option !== billed;
      onShow(next && ownKeyOf(next.name));
      await tools.store(next, name);
      if (!next)
        entries.change({ ownLines: ownLines.filter(isOfOthers), unitPrices: unitPrices.filter(isOfOthers) });
    });
  const isFull = (setup?.options?.length ?? 0) >= MAX_OPTIONS;
  return {
    disabled: readOnly ?? (isPending || !setup ? 'Wait until the work in progress is finished.' : undefined),
    editCopy: (wanted: string, from: Scenario) => {
      const [name, text] = [
        freeOptionName(wanted, setup!.options),
        `A datacenter can have ${MAX_OPTIONS} options. Delete one first.`,
      ];
      if (isFull) return notify({ kind: 'error', title: 'No option was added', text });
      // It appears once it is saved.
      onShow(ownKeyOf(name));
      return tools.edit({ name, setup: from });
    },
    edit: ({ name, setup: own }: PlanOption) => tools.edit({ name, replaces: name, setup: own }),
    tryIt: ({ name, billedAs = name, setup: own }: PlanOption) =>
      attempt(async () => {
        await tools.open({
          ...own,
          name: `${own.name.slice(0, 36)}: ${name}`,
          runbook: setup!.runbook,
          proposal: tidyProposal({
            ...entries.entries,
            unitPrices: pricesAfter(entries.entries, billedAs),
            ownLines: entries.entries.ownLines?.flatMap((it) =>
              countsIn(it, billedAs) ? { ...it, option: COLUMN_NAMES.today } : [],
            ),
          }),
        });
        notify({
          kind: 'info',
          title: `You are trying “${name}”`,
          text: 'Your own datacenter is unchanged, under File, Open.',
        });
      }),
    build: (option: PlanOption) =>
      attempt(() => {
        onShow(null);
        return tools.build(option, setup!);
      }),
    rename: (name: string, next: string) => {
      const problem = optionNameProblem(
        next,
        setup!.options!.filter((it) => it.name !== name),
      );
      if (problem) notify({ kind: 'error', title: 'The option keeps its name', text: problem });
      else
        replace(name, { ...storedOf(name), name: next, setup: { ...storedOf(name).setup, realNames: true } });
    },
    remove: (name: string) => replace(name, null),
    setPlatform: ({ name, setup: own }: PlanOption, staysOnVmware: boolean) =>
      attempt(async () =>
        tools.store({ ...storedOf(name), setup: await tools.onPlatform(own, setup!, staysOnVmware) }, name),
      ),
  };
};

export type OptionActions = ReturnType<typeof useOptionActions>;
