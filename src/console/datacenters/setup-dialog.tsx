/** Connects Setup to the datacenter that it edits: the open one, or a new one. */
import { Suspense, use, useState } from 'react';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import { asEntered } from '../../simulation/domain/setup/entered.ts';
import { parseScenarioText } from '../../simulation/scenario/parse.ts';
import { useReplacement } from '../api-hooks/commands.ts';
import { useOpening, type OpenOther } from '../api-hooks/opening.ts';
import { savedTextOf } from '../features/setup/draft/problems.ts';
import type { SetupStart } from '../features/setup/editor.ts';
import { askFiles } from '../../simulation/replay/files/client.ts';
import { SetupDialog } from '../features/setup/setup-dialog.tsx';
import { same } from '../../lib/same.ts';
import { useDatacenter, useStore } from '../store/hooks.tsx';
import { useNotify, type Notice } from '../ui/layout/notices.tsx';
import { chooseFile } from './choose-file.ts';
import { DRAFT_PICTURE } from './draft-picture.tsx';
import type { LazyFiles } from './lazy-files.ts';

type Props = { onImport: () => void; onAgenda: () => void; onClose: () => void };

const SHARED = { picture: DRAFT_PICTURE, chooseFile, readBook: (file: Blob) => askFiles('book', [file]) };

const scenarioIn = (text: string): Scenario => {
  const read = parseScenarioText(text);
  if (!read.ok) throw new Error(read.problems[0].reason);
  return read.scenario;
};

const agendaAction = (run: () => void) => ({ label: 'Agenda for this datacenter…', run });

/** Returns a function that shows a notice once the saved setup has arrived, because that dismisses all earlier ones. */
const useSavedNotice = () => {
  const [store, notify] = [useStore(), useNotify()];
  return (
    isSaved: (run: number | undefined) => boolean,
    notice: Pick<Notice, 'text' | 'action' | 'also'>,
  ) => {
    const offer = () => {
      if (!isSaved(store.getState().datacenter?.run)) return;
      stop();
      notify({ kind: 'info', title: 'The setup was saved', ...notice });
    };
    const stop = store.subscribe(offer);
    offer();
  };
};

export function SetupOfNew({
  text,
  openFile,
  onAgenda,
  ...props
}: Props & { text: string; openFile: OpenOther<Blob> }) {
  const [scenario] = useState(() => scenarioIn(text));
  const [store, notifySaved] = [useStore(), useSavedNotice()];
  const { start, problem, isLost, isPending, kept } = useOpening(async (file: Blob, keep) => {
    const before = store.getState().datacenter?.run;
    const opened = await openFile(file, keep);
    const notice = { text: 'A colleague can train on it.', action: agendaAction(onAgenda) };
    if (opened.ok) notifySaved((run) => run !== before, notice);
    return opened;
  }, props.onClose);
  const saving = {
    start: (edited: Scenario) => void start(new Blob([savedTextOf(scenario, edited)])),
    label: isLost ? 'Save setup anyway' : 'Save setup',
    notice: kept,
    problem,
    isPending,
  };
  return <SetupDialog {...SHARED} {...props} {...{ scenario, saving }} />;
}

type OpenProps = Props & SetupStart & { files: LazyFiles };

export function SetupOfOpen(props: OpenProps) {
  const [setup] = useState(() => props.files().then((files) => files.setup()));
  // Only the child suspends. A component that suspends before it mounts loses its state, and would ask endlessly.
  return (
    <Suspense>
      <WithSetup {...props} setup={setup} />
    </Suspense>
  );
}

const NOTICE = 'Saving starts at time zero. Undo brings the history back.';
const REPLACED = 'Another datacenter was opened meanwhile. Saving opens this one beside it.';

const useUndoOffer = (files: LazyFiles, onAgenda: () => void) => {
  const [notify, notifySaved] = [useNotify(), useSavedNotice()];
  const { mutateAsync } = useReplacement<void, unknown>(async () => (await files()).designs.takeBack());
  const undo = () =>
    void mutateAsync().catch(({ message }: Error) =>
      notify({ kind: 'error', title: 'Undo failed', text: message }),
    );
  return (saved: number): void =>
    notifySaved((run) => run === saved, {
      text: 'The earlier one is kept, with its history.',
      action: { label: 'Undo', run: undo },
      also: agendaAction(onAgenda),
    });
};

function WithSetup({ setup, files, onAgenda, ...props }: OpenProps & { setup: Promise<Scenario> }) {
  const scenario = use(setup);
  const store = useStore();
  const [firstRun] = useState(() => store.getState().datacenter?.run);
  const isReplaced = useDatacenter(({ datacenter }) => datacenter?.run !== firstRun);
  const { mutateAsync, error, isPending } = useReplacement(async (edited: Scenario) => {
    const [{ designs, saveSetup }, entered] = [await files(), asEntered(scenario, edited)];
    // The entry of the datacenter that another window has opened meanwhile must stay as it is.
    return isReplaced ? designs.open(entered) : saveSetup(entered);
  });
  const offerUndo = useUndoOffer(files, onAgenda);
  // A failure is shown as `error`.
  const save = (edited: Scenario) =>
    void mutateAsync(edited).then(
      ({ run }) => {
        props.onClose();
        if (!isReplaced) offerUndo(run);
      },
      () => {},
    );
  const saving = {
    // Without a change, the history stays.
    start: (edited: Scenario) => (same(edited, scenario) ? props.onClose() : save(edited)),
    label: 'Save setup',
    notice: isReplaced && !isPending ? REPLACED : NOTICE,
    problem: error?.message ?? null,
    isPending,
  };
  return <SetupDialog {...SHARED} {...props} {...{ scenario, saving }} />;
}
