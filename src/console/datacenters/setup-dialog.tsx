/** Connects Setup to the datacenter that it edits: the open one, or a new one. */
import { useQuery } from '@tanstack/react-query';
import { Suspense, use, useState, type ReactNode } from 'react';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import { listed } from '../../simulation/domain/text/listed.ts';
import { parseScenarioText } from '../../simulation/scenario/parse.ts';
import { useReplacement } from '../api-hooks/commands.ts';
import { useOpening, type OpenOther } from '../api-hooks/opening.ts';
import { savedTextOf } from '../features/setup/draft/problems.ts';
import type { SetupStart } from '../features/setup/editor.ts';
import { askFiles } from '../../simulation/replay/files/client.ts';
import { SetupDialog } from '../features/setup/setup-dialog.tsx';
import { isEqualJson, type Side } from '../../lib/merge.ts';
import { useDatacenter, useStore } from '../store/hooks.tsx';
import type { SetupOrigin } from '../store/window/typed-drafts.ts';
import { LinkButton } from '../ui/controls/link-button.tsx';
import { QuestionDialog, type Question } from '../ui/layout/question-dialog.tsx';
import { useNotify, type Notice } from '../ui/layout/notices.tsx';
import { chooseFile } from './choose-file.ts';
import { DRAFT_PICTURE } from './draft-picture.tsx';
import type { LazyFiles } from './lazy-files.ts';
import { saveEditedSetup, type ReadSetup } from './save-setup.ts';
import { sessionFor, useStoredDraft, type SetupSession } from './setup-draft.ts';
import type { EditedOption } from '../../simulation/domain/targets/options.ts';
import { companyChangeIn } from '../../simulation/domain/targets/company-change.ts';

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

const NOT_STORED = 'This browser cannot store the draft, so a reload would lose it.';

/** Says so if the draft would not outlast the page. Setup covers the line in which a local file asks for consent. */
const useDraftWarning = (isStored: boolean): ReactNode => {
  const writes = globalThis.heldWrites;
  const [state, setState] = useState(writes?.mustHold(true) ? 'held' : 'stored');
  if (!isStored || state === 'failed') return NOT_STORED;
  const agree = () =>
    void writes!.agree().then(
      () => setState('stored'),
      () => setState('failed'),
    );
  return (
    state === 'held' && (
      <>
        A reload would lose the draft. <LinkButton onClick={agree}>Store real names and amounts</LinkButton>
      </>
    )
  );
};

type NewProps = Props & { openFile: OpenOther<Blob> };

export function SetupOfNew({ text, ...props }: NewProps & { text: string }) {
  const [session] = useState(() => ({ base: scenarioIn(text), origin: null }));
  return <OfNew {...props} session={session} />;
}

function OfNew({ session, openFile, onAgenda, ...props }: NewProps & { session: SetupSession }) {
  const { base: scenario, kept } = session;
  const { isStored, onDraft, discard, close } = useStoredDraft(session, props.onClose);
  const [store, notifySaved] = [useStore(), useSavedNotice()];
  const opening = useOpening(async (file: Blob, keep) => {
    const before = store.getState().datacenter?.run;
    const opened = await openFile(file, keep);
    if (opened.ok) await discard();
    const notice = { text: 'A colleague can train on it.', action: agendaAction(onAgenda) };
    if (opened.ok) notifySaved((run) => run !== before, notice);
    return opened;
  }, close);
  const saving = {
    start: (edited: Scenario) => void opening.start(new Blob([savedTextOf(scenario, edited)])),
    label: opening.isLost ? 'Save setup anyway' : 'Save setup',
    notice: useDraftWarning(isStored) || opening.kept,
    problem: opening.problem,
    isPending: opening.isPending,
  };
  return <SetupDialog {...SHARED} {...props} {...{ scenario, kept, onDraft, saving }} onClose={close} />;
}

type OpenProps = Props & SetupStart & { files: LazyFiles };

export function SetupOfOpen({
  draft,
  option,
  ...props
}: OpenProps & { draft?: number; option?: EditedOption }) {
  const wanted = { draft, option };
  const [loading] = useState(() => props.files().then((files) => sessionFor(files, wanted)));
  // Only the child suspends. A component that suspends before it mounts loses its state, and would ask endlessly.
  return (
    <Suspense>
      <Loaded {...props} loading={loading} />
    </Suspense>
  );
}

function Loaded({ loading, ...props }: OpenProps & { loading: Promise<SetupSession> }) {
  const { origin, ...session } = use(loading);
  const openFile = async (file: Blob, keep: boolean) => (await props.files()).openFile(file, keep);
  if (origin && session.option) return <OfOption {...props} session={{ ...session, origin }} />;
  return origin ? (
    <OfOpen {...props} first={{ ...session, origin }} />
  ) : (
    <OfNew {...props} openFile={openFile} session={{ ...session, origin }} />
  );
}

const NOTICE = 'Saving starts at time zero. Undo brings the history back.';
const REPLACED = 'Another datacenter was opened meanwhile. Saving opens this one beside it.';

const MISFIT =
  'The changes of another window were added, and do not fit with yours. Correct this, then save again.';

const conflictQuestion = (things: string[], save: (winner: Side) => void): Question => ({
  title: 'Keep which changes?',
  text: `Another window has also changed ${listed(things)}. All other changes of both windows are kept.`,
  answers: [
    { label: 'Keep those of the other window', run: () => save('theirs') },
    { label: 'Keep mine', run: () => save('ours') },
  ],
});

const useIsReplaced = (files: LazyFiles, origin: SetupOrigin): boolean => {
  const run = useDatacenter(({ datacenter }) => datacenter?.run);
  const { data } = useQuery({
    queryKey: ['continues', origin, run],
    queryFn: async () => (await files()).mine.continues(origin),
  });
  return data === false;
};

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

function OfOpen({ first, files, onAgenda, ...props }: OpenProps & { first: SetupSession & ReadSetup }) {
  const [session, setSession] = useState({ ...first, turn: 0 });
  const { base, origin, kept, turn } = session;
  const { isStored, onDraft, discard, close } = useStoredDraft(session, props.onClose);
  const [question, ask] = useState<Question | null>(null);
  const isReplaced = useIsReplaced(files, origin);
  const { mutateAsync, error, isPending } = useReplacement(
    async (edit: { edited: Scenario; winner?: Side }) => {
      const outcome = await saveEditedSetup(await files(), { base, origin, ...edit });
      // The window may be closed as soon as Setup is, and a draft that is left would be offered back.
      if (outcome.kind === 'saved') await discard();
      return outcome;
    },
  );
  const offerUndo = useUndoOffer(files, onAgenda);
  const save = async (edited: Scenario, winner?: Side) => {
    // A failure is shown as `error`.
    const outcome = await mutateAsync({ edited, winner }).catch(() => null);
    if (outcome?.kind === 'conflict')
      ask(conflictQuestion(outcome.things, (side) => void save(edited, side)));
    if (outcome?.kind === 'refused')
      setSession({
        ...outcome,
        kept: { draft: { scenario: outcome.scenario }, note: MISFIT },
        turn: turn + 1,
      });
    if (outcome?.kind !== 'saved') return;
    close();
    if (!outcome.isBeside) offerUndo(outcome.run);
  };
  const saving = {
    // Without a change, the history stays.
    start: (edited: Scenario) => (isEqualJson(edited, base) ? close() : void save(edited)),
    label: 'Save setup',
    notice: useDraftWarning(isStored) || (isReplaced && !isPending ? REPLACED : NOTICE),
    question: question && <QuestionDialog {...question} topic="Setup" onClose={() => ask(null)} />,
    problem: error?.message ?? null,
    isPending,
  };
  return (
    <SetupDialog
      key={turn}
      {...SHARED}
      {...props}
      {...{ kept, onDraft, saving }}
      scenario={base}
      onClose={close}
    />
  );
}

function OfOption({
  session,
  files,
  onAgenda: _onAgenda,
  ...props
}: OpenProps & { session: SetupSession & ReadSetup }) {
  const { base, origin, kept, option } = session;
  const { isStored, onDraft, discard, close } = useStoredDraft(session, props.onClose);
  const { mutateAsync, error, isPending } = useReplacement(async (edited: Scenario) => {
    const [{ mine, designs }, foreign] = [await files(), companyChangeIn(base, edited)];
    if (foreign)
      throw new Error(
        `${foreign} is the same in all options. Undo that here, and change it under File, Setup.`,
      );
    if (!(await mine.continues(origin)))
      throw new Error('Another datacenter was opened meanwhile. Open the one of this option again.');
    const saved = await designs.saveOption({ name: option!.name, setup: edited }, option!.replaces, base);
    await discard();
    return saved;
  });
  const saving = {
    // A failure is shown as `error`.
    start: (edited: Scenario) => void mutateAsync(edited).then(close, () => {}),
    label: 'Save option',
    notice:
      useDraftWarning(isStored) ||
      `“${option!.name}” takes its machines and services from today’s setup, which stays as it is.`,
    problem: error?.message ?? null,
    isPending,
  };
  return (
    <SetupDialog
      {...SHARED}
      {...props}
      {...{ kept, onDraft, saving }}
      title="Option"
      scenario={base}
      onClose={close}
    />
  );
}
