/** Connects Options and Years ahead to their workers, to the Map for a cell, to Setup, and to the open datacenter. */
import { lazyComponent } from '../../console/ui/loading/lazy.tsx';
import { YearsAhead } from '../years/views/years-ahead.tsx';
import { playYears } from '../years/worker/client.ts';
import type { AveragesTools } from '../options/views/averages.tsx';
import { planCost } from '../years/worker/averages/client.ts';
import { askOptions } from '../options/worker/client.ts';
import { type WatchedResultProps, OptionsView } from '../options/views/options-view.tsx';
import { DialogPart } from '../../console/ui/loading/part.tsx';
import type { ViewContext } from '../../console/routing/slots.ts';
import type { PlanDialog } from './import-dialog.ts';
import type { OptionTools } from '../options/views/use-option-actions.ts';
import { changeDesign } from './change-design.ts';
import { EnterBackups } from '../inventory-facts/views/store-offer.tsx';
import { drawFigures } from './dialogs.tsx';
import { optionsSourceOf } from './options-source.ts';
import { answeringToolsOf } from './answering-tools.ts';

const WatchedCase = lazyComponent(async () => (await import('./watched-strike.tsx')).WatchedCase);

const years = <YearsAhead play={playYears} />;

const averages: AveragesTools = {
  play: (job, watch) => planCost(job.saved.state, watch),
  pairOf: (setup) => askOptions('averagesPairOf', [setup]),
};

const drawWatched = (watched: WatchedResultProps) => (
  <DialogPart title="The failure" onClose={watched.onClose}>
    <WatchedCase {...watched} from="Options" />
  </DialogPart>
);

const earlierName = (): string => `Before ${new Date().toLocaleDateString('en-US', { dateStyle: 'medium' })}`;

export function Options({ tab, goTo, files, onOpen, onSetup, onPrint, onPresent }: ViewContext<PlanDialog>) {
  const tools: OptionTools = {
    store: (option, replaces) => changeDesign(files, ({ saveOption }) => saveOption(option, replaces)),
    open: async (setup) => {
      const opened = await changeDesign(files, ({ open }) => open(setup));
      goTo('overview');
      return opened;
    },
    build: ({ name, kind, setup }, today) =>
      changeDesign(files, ({ change }) =>
        change(async () => ({
          scenario: await askOptions('builtSetupOf', [today, { name, kind, setup }, earlierName()]),
          past: null,
          notice: `“${name}” is now today’s setup. Ctrl+Z brings back the earlier one.`,
        })),
      ),
    onPlatform: (...args) => askOptions('onPlatform', args),
    edit: (option) => onOpen({ kind: 'setup', section: 'hosts', option }),
  };
  return (
    <EnterBackups value={() => onSetup({ section: 'protection' })}>
      <OptionsView
        onTab={(key) => goTo('cost', null, key ?? undefined)}
        {...{ tab, onSetup, tools, averages, years, drawWatched, drawFigures }}
        source={optionsSourceOf(files)}
        giveAnswers={answeringToolsOf(files).giveAnswers}
        onReport={() => onPrint('cost')}
        onImportAgain={() => onOpen({ kind: 'import', isAgain: true })}
        onPresent={(decision) => onPresent({ decision })}
      />
    </EnterBackups>
  );
}
