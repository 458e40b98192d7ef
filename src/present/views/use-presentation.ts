/** The presentation state that the stage and the presenter's desk share. */
import { useEffect, useEffectEvent, useState, useSyncExternalStore } from 'react';
import { useStore as useValue } from 'zustand';
import type { DecisionToPresent } from '../../plan/options/model/to-present.ts';
import { useDatacenter, useStore, useStoreToSubscribe } from '../../console/store/hooks.tsx';
import { useDerived, useReadOnly } from '../../console/store/selectors/rows.ts';
import { usePlaybackControl } from '../../console/api-hooks/commands.ts';
import { film } from '../../console/store/window/film.ts';
import { currentOutage } from '../../console/view-models/outages/outage.ts';
import type { Lead } from './lead.ts';
import type { Talk, TalkPosition } from './talk.ts';
import { storyInAddress } from './use-address.ts';
import { liveSketch } from './sketches.ts';
import { useStory, type StoryLibrary } from './use-story.ts';
import { useNotices } from '../../console/ui/layout/notices.tsx';
import { useStageFullScreen, useSecondWindow } from './windows.ts';

export type PresentationProps = {
  library: StoryLibrary;
  /** The selection of the console. */
  selected: string | null;
  /** Starts with the menu, unless something has happened in the open datacenter that the presenter wants to show. */
  offersStories?: boolean;
  /** Starts with the talk about this decision. */
  decision?: DecisionToPresent | undefined;
  lead?: Lead | undefined;
  onClose: () => void;
};

const TICK_MS = 50;
/** Caps a tick, so that a story does not catch up after the page was frozen. */
const LONGEST_TICK_MS = 250;

const REFUSAL_MS = 15_000;

/**
 * On the stage, every action in the open datacenter plays as a film, unless a speed was chosen. Returns whether it does,
 * and a function to change that.
 */
const useStageFilm = (isLive: boolean) => {
  const store = useStore();
  const run = useDatacenter(({ datacenter }) => datacenter?.run);
  const isFilm = useValue(film, ({ mode }) => mode === 'on');
  const { mutate } = usePlaybackControl();
  useEffect(() => {
    if (!isLive) return;
    const [{ mode, isChosen }, { transport }] = [film.getState(), store.getState()];
    const isFree = !isChosen && transport.speed === 1;
    film.setState({ isOnStage: true, mode: isFree ? 'on' : mode });
    return () => film.setState({ isOnStage: false, isChosen, mode: mode === 'on' ? 'on' : 'off' });
  }, [isLive, run, store]);
  const setFilm = (isOn: boolean) => {
    film.setState(isOn ? { mode: 'on' } : { mode: 'off', isChosen: true });
    mutate({ kind: 'speed', speed: 1 });
  };
  return [isLive && isFilm, setFilm] as const;
};

const never = () => () => {};

/** A selection on the stage lasts until the console selects something else, or another story is shown. */
const useSelection = (initial: string | null, owner: unknown) => {
  const [own, setOwn] = useState({ given: initial, owner, id: initial });
  if (own.given !== initial || own.owner !== owner) setOwn({ given: initial, owner, id: initial });
  return [own.id, (id: string | null) => setOwn({ given: initial, owner, id })] as const;
};

const useCover = (offersStories = false) => {
  const isIntact = useDatacenter(({ isRedacted, tables }) => !isRedacted && tables.faults.size === 0);
  const hasNews = useDerived(currentOutage) !== null;
  const [cover, setCover] = useState<'black' | 'menu' | 'amounts' | null>(
    offersStories && isIntact && !hasNews ? 'menu' : null,
  );
  // Until the first menu has closed, nothing has been shown that a command could act on.
  const [isOpening, setOpening] = useState(true);
  if (isOpening && cover !== 'menu') setOpening(false);
  return { cover, setCover, isOpening };
};

const isInLastBeat = (talk: Talk | null, position: TalkPosition | null): boolean =>
  talk !== null && talk.isComplete && position?.beat === talk.story.beats.length - 1;

export const usePresentation = ({
  library,
  selected: inConsole,
  offersStories,
  decision,
  lead,
  onClose,
}: PresentationProps) => {
  const { cover, setCover, isOpening } = useCover(offersStories);
  /** The title of the only section that the menu shows, or null for all sections. */
  const [section, setSection] = useState<string | null>(null);
  const [problem, setProblem] = useState<string | null>(null);
  const showProblem = ({ message }: Error) => {
    if (cover !== 'menu') setSection(null);
    setProblem(message);
    setCover('menu');
  };
  const isAwaited = Boolean(decision) || library.stories.some(({ id }) => id === storyInAddress());
  const own = useStory(library, { isAwaited, onLoading: () => setCover(null), onMistake: showProblem });
  const story = lead
    ? { ...own, talk: lead.talk, isLoading: lead.talk === null, id: lead.address, opened: undefined }
    : own;
  const { talk } = story;
  const position = useSyncExternalStore(
    talk?.position.subscribe ?? never,
    () => talk?.position.getState() ?? null,
  );
  const windows = useSecondWindow();
  const screen: Window = windows.second ?? window;
  const fullScreen = useStageFullScreen(windows.second);
  const isReadOnly = useReadOnly() !== undefined;
  const [isFilm, setFilm] = useStageFilm(talk === null && !isReadOnly);
  const [selected, select] = useSelection(
    talk ? null : inConsole,
    position?.aside?.whatIf === null ? talk : position?.scene,
  );
  /** The id of the menu entry that a clicker would choose; null for the first one. */
  const [cursor, setCursor] = useState<string | null>(null);
  const live = useStoreToSubscribe();
  const openSketch = useDerived(liveSketch);

  const { onWatched } = library;
  const watched = isInLastBeat(talk, position) ? story.id : null;
  useEffect(() => {
    if (watched !== null) onWatched?.(watched);
  }, [watched, onWatched]);

  const isRunning = position?.isPlaying && cover === null && !story.isLoading;
  useEffect(() => {
    if (!isRunning) return;
    let last = performance.now();
    const timer = screen.setInterval(() => {
      const now = performance.now();
      talk?.tick(Math.min(LONGEST_TICK_MS, now - last));
      last = now;
    }, TICK_MS);
    return () => screen.clearInterval(timer);
  }, [isRunning, talk, screen]);

  const openMenu = (at: string | null = null, only: string | null = null) => {
    setSection(only);
    setCursor(at);
    setProblem(null);
    setCover('menu');
  };
  /** Runs a command. The menu stays open until it succeeds, and shows the error if it fails. */
  const attempt = (work: () => unknown): void =>
    void new Promise((done) => done(work())).then(() => setCover(null), showProblem);
  const presentWritten = useEffectEvent(() => decision && attempt(() => story.open(decision)));
  useEffect(() => presentWritten(), []);
  // The stage hides the console's notices, so its footer says why the presenter's action was refused.
  const [refusal, setRefusal] = useState<string | null>(null);
  useEffect(() => {
    if (refusal === null) return;
    const timer = setTimeout(() => setRefusal(null), REFUSAL_MS);
    return () => clearTimeout(timer);
  }, [refusal]);
  const notices = useNotices();
  useEffect(
    () =>
      notices.subscribe(({ shown, last }, before) => {
        const notice = shown.at(-1);
        if (last === before.last || windows.second || notice?.kind !== 'error' || notice.about !== 'now')
          return;
        setRefusal(notice.text);
      }),
    [notices, windows.second],
  );
  const store = position?.seekableRun.store ?? live;
  return {
    library,
    lead,
    story,
    talk,
    position,
    store,
    windows,
    screen,
    fullScreen,
    isReadOnly,
    isFilm,
    setFilm,
    selected,
    select,
    cover,
    setCover,
    isOpening,
    openSketch,
    cursor,
    setCursor,
    section: cover === 'menu' ? section : null,
    problem,
    refusal,
    setRefusal,
    openMenu,
    attempt,
    leave: onClose,
  };
};

export type PresentationState = ReturnType<typeof usePresentation>;
