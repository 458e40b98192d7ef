/** Shows Options on the console of the tests, with the real workers. */
import { vi } from 'vitest';
import type { Scenario } from '../../../../simulation/domain/scenario.ts';
import type { AnsweringTools, OptionsSource } from '../use-options.ts';
import { openConsole } from '../../../../console/features/faults/testing/console.tsx';
import { savedOf } from '../../../risks/worker/job.ts';
import type { ApiFetch } from '../../../../api/client/call.ts';
import { setupOf } from '../../../../simulation/replay/setup/setup-of.ts';
import { runToCompletion } from '../../../../lib/slices.ts';
import { optionTasks } from '../../worker/tasks.ts';
import type { OptionTools } from '../use-option-actions.ts';
import type { AveragesTools } from '../averages.tsx';
import { planCost } from '../../../years/worker/averages/client.ts';
import { averagesPairOf } from '../../worker/averages-pair.ts';
import { useState } from 'react';
import { ProposalSection } from '../paper/section.tsx';
import { OptionsView } from '../options-view.tsx';
import { FiguresDialog } from '../../../bill/views/figures-dialog.tsx';
import { ClientProvider } from '../../../../console/api-hooks/client.tsx';
import { LIVE } from '../../../../simulation/protocol/frames.ts';

const nothing = () => null;

export const openOptions = (
  scenario: Scenario,
  { findQuestions = async () => null, giveAnswers = async () => ({ run: 1 }) }: Partial<AnsweringTools> = {},
) => {
  const console = openConsole(scenario);
  const { world } = console.engine;
  const order = vi.spyOn(console.engine, 'order');
  // The console of the tests keeps no history.
  const saved = () =>
    savedOf(
      scenario,
      world,
      order.mock.calls.map(([name, args]) => ({ at: 0, name, args })),
    );
  const apiFetch: ApiFetch = async (path, init) =>
    path.includes('state=with') ? Response.json(saved()) : console.apiFetch(path, init);
  const source = {
    readSetup: async () => setupOf(world, scenario),
    suggest: vi.fn<OptionsSource['suggest']>(async (setup) =>
      runToCompletion(optionTasks.suggest({ setup })),
    ),
    playOwn: async (setup: Scenario) => runToCompletion(optionTasks.playOwn(setup)),
    findQuestions,
  };
  const tools = {
    store: vi.fn<OptionTools['store']>(async () => {}),
    open: vi.fn<OptionTools['open']>(async () => {}),
    build: vi.fn<OptionTools['build']>(async () => {}),
    edit: vi.fn<OptionTools['edit']>(),
    onPlatform: async (...args: Parameters<OptionTools['onPlatform']>) => optionTasks.onPlatform(...args),
  };
  const averages: AveragesTools = {
    play: (job, watch) => planCost(job.saved.state, watch),
    pairOf: async (setup) => averagesPairOf(setup),
  };
  function Page() {
    const [tab, onTab] = useState<string | null>(null);
    const [isReport, setReport] = useState(false);
    const unused = {
      years: null,
      drawWatched: nothing,
      onSetup: nothing,
      onImportAgain: nothing,
      onPresent: nothing,
    };
    if (isReport) return <ProposalSection source={source} onReady={nothing} />;
    return (
      <OptionsView
        {...{ ...unused, tab, onTab, source, tools, averages, giveAnswers }}
        drawFigures={(onClose) => <FiguresDialog onClose={onClose} />}
        onReport={() => setReport(true)}
      />
    );
  }
  console.render(
    <ClientProvider client={{ apiFetch, view: LIVE, run: 1 }}>
      <Page />
    </ClientProvider>,
  );
  return { world, source, tools };
};
