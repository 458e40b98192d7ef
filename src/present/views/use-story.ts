/** The story that was opened last. It is kept while the stage shows the open datacenter, or is closed. */
import { useEffect, useRef, useState, type ComponentType } from 'react';
import { create } from 'zustand';
import type { DecisionToPresent } from '../../plan/options/model/to-present.ts';
import type { EnteredMoney, PriceBasis } from '../../simulation/domain/business-figures/money.ts';
import type { Replacement } from '../../lib/format/renamer.ts';
import type { Sketch } from '../../simulation/domain/faults/sketch.ts';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import type { PlayedStory, PresenterMoney, StoryCard } from '../../simulation/domain/replay/story.ts';
import type { SimMs } from '../../simulation/domain/units.ts';
import type { CreateSeekableRun } from '../../console/store/compare/seekable-run-store.ts';
import { earlierMoney, saveMoney, loadMoney, type MoneyOwner } from './saved-amounts.ts';
import { Talk } from './talk.ts';
import type { RiskQuery } from './requests.ts';

/** The first beats of a story, and the titles of the others. `next` has more of them, unless the whole story comes first. */
export type StoryPart = { story: PlayedStory; upcoming: readonly string[]; next: Promise<StoryPart> };

/** A story whose first beat can be shown, while a worker plays the rest. */
export type StoryPreparation = {
  /** The story with only its first beat. */
  opening: PlayedStory;
  /** The titles of the other beats. */
  upcoming: readonly string[];
  next?: Promise<StoryPart>;
  /** Fails with a message for the presenter if a later beat has a mistake. */
  whole: Promise<PlayedStory>;
};

export type OpenedStory = StoryPreparation & {
  createSeekableRun: CreateSeekableRun;
  /** The kind of money that a presenter can give the story, if any, and the defaults of its figures. */
  takes?: { kind: keyof PresenterMoney; basis: PriceBasis };
  /** Plays the story again with the presenter's money. */
  withMoney: (money: PresenterMoney) => Promise<StoryPreparation>;
  /** Tells stories from files apart, whose titles may be the same. */
  checksum?: string;
  /** Whether its files have real names or entered money. */
  isReal?: boolean;
  asFile: () => Promise<{ title: string; file: Blob }>;
  /** Writes an HTML file that opens at the story, with the presenter's money. */
  asPage: (
    isNeutral: boolean,
    money: PresenterMoney,
  ) => Promise<{ title: string; file: Blob; extension: string; names: Replacement[] }>;
  /** Set for the story of a shared HTML file: the sender's money, and where the recipient's own is stored. */
  shared?: MoneyOwner;
};

/** The id of a listed story, the files of another one, or a result of Plan that a story is written about. */
export type StorySource = string | readonly File[] | DecisionToPresent;

export type StoryProgress = { fraction: number; text: string };
export type StoryWatch = { signal: AbortSignal; onProgress: (progress: StoryProgress) => void };

/** The source of stories. Its functions reject with a message for the presenter. */
export type StoryLibrary = {
  /** Sorted by topic. */
  stories: readonly (StoryCard & { id: string; topic: string; sketch?: readonly Sketch[] })[];
  open: (source: StorySource, watch: StoryWatch) => Promise<OpenedStory>;
  /** The ids of the stories that the menu shows first. */
  leading: readonly string[];
  /** Maps a further id of a story to the story that its URL opens. */
  aliases: ReadonlyMap<string, string>;
  /** Returns the names of the parts that a tile of Risks would currently show, or none if that takes too long. */
  worstParts?: (asked: RiskQuery) => Promise<string[]>;
  /** Edits the figures of a story. */
  FiguresDialog: ComponentType<{
    entered: EnteredMoney;
    onUse: (entered: EnteredMoney) => void;
    onClose: () => void;
  }>;
  /** Leaves the stage for Options, where the talk about the open datacenter is written. */
  toCost: () => void;
  /** Starts the tabletop exercise on its sample. */
  onTabletop?: () => void;
  /** Opens a scenario at its end, and keeps the datacenter that was open. */
  toConsole: (scenario: Scenario) => Promise<void>;
  /** Called when a listed story reaches its last beat. */
  onWatched?: (id: string) => void;
  /** Returns a learner to Learn: after the last beat, instead of opening the menu, and on Leave. */
  onEnd?: () => void;
};

/** `id` is null for a story that is not listed. `money` is the presenter's. */
type Last = {
  talk: Talk;
  opened: OpenedStory;
  id: string | null;
  money: PresenterMoney;
  earlier: PresenterMoney | null;
};

const useLast = create<Last | null>(() => null);

const ownerOf = ({ opened, id }: Pick<Last, 'opened' | 'id'>): MoneyOwner =>
  opened.shared ?? { place: id ?? `file ${opened.checksum}` };

type Start = { beat?: number; at?: SimMs; hour?: number };

/** A story that is ready for the stage. `whole` replaces the story of its talk, if that is not complete. */
type Ready = Last & Pick<StoryPreparation, 'whole' | 'next'>;

/** A start in a later beat waits for the whole story. */
const prepare = async (
  { opened, id, money, earlier }: Omit<Last, 'talk'>,
  { beat, at, hour }: Start,
): Promise<Ready> => {
  const isPriced = opened.takes && money[opened.takes.kind];
  const { opening, upcoming, next, whole: priced } = isPriced ? await opened.withMoney(money) : opened;
  // The claims of a story are checked only with the amounts of its file.
  const whole = opened.whole.then(() => priced);
  // `begin` reports a failure, unless another story has been requested by then.
  whole.catch(() => {});
  const talk =
    beat || upcoming.length === 0
      ? new Talk(await whole, opened.createSeekableRun)
      : new Talk(opening, opened.createSeekableRun, upcoming);
  if (beat !== undefined) talk.showAt(beat, at);
  if (hour !== undefined) talk.setHour(hour);
  return { talk, opened, id, money, earlier, whole, next };
};

type StoryOptions = {
  /** A story is about to be opened, so the stage need not draw the open datacenter first. */
  isAwaited: boolean;
  onLoading: () => void;
  /** A later beat of the story on the stage has a mistake. The previous story has taken its place again. */
  onMistake: (error: Error) => void;
};

export const useStory = (library: StoryLibrary, { isAwaited, onLoading, onMistake }: StoryOptions) => {
  const last = useLast();
  const [isShown, setShown] = useState(false);
  const [isLoading, setLoading] = useState(isAwaited);
  const [progress, setProgress] = useState<StoryProgress | null>(null);
  const wanted = useRef<unknown>(null);
  // Leaving the stage cancels a story of which nothing can be shown yet.
  const opening = useRef<AbortController>(null);
  useEffect(
    () => () => {
      wanted.current = null;
      opening.current?.abort();
    },
    [],
  );

  const begin = ({ whole, next, ...begun }: Ready) => {
    let { talk } = begun;
    const previous = useLast.getState();
    const isCurrent = () => useLast.getState()?.talk === talk;
    useLast.setState(begun);
    const grow = (story: PlayedStory, upcoming?: readonly string[]) => {
      if (isCurrent() && !talk.isComplete) useLast.setState({ talk: (talk = talk.grown(story, upcoming)) });
    };
    const follow = (part: StoryPart): void => {
      grow(part.story, part.upcoming);
      void part.next.then(follow);
    };
    void next?.then(follow);
    whole.then(
      (story) => grow(story),
      (error: Error) => {
        if (!isCurrent()) return;
        useLast.setState(previous?.talk.isComplete ? previous : null, true);
        setShown(isShown);
        onMistake(error);
      },
    );
  };

  /** Shows the result, unless another story was requested meanwhile. */
  const load = (work: Promise<Ready>): Promise<void> => {
    wanted.current = work;
    setLoading(true);
    setProgress(null);
    onLoading();
    return work.then(
      (ready) => {
        if (wanted.current !== work) return;
        begin(ready);
        setLoading(false);
        setShown(true);
      },
      (error: unknown) => {
        if (wanted.current !== work) return;
        setLoading(false);
        throw error;
      },
    );
  };

  const read = async (source: StorySource, start: Start) => {
    opening.current?.abort();
    opening.current = new AbortController();
    const opened = await library.open(source, { signal: opening.current.signal, onProgress: setProgress });
    const id = typeof source === 'string' ? source : null;
    const owner = ownerOf({ opened, id });
    const [money, earlier] = [loadMoney(opened.opening, owner), earlierMoney(opened.opening, owner)];
    return prepare({ opened, id, money, earlier }, start);
  };

  const reprice = async (current: Last, money: PresenterMoney) => {
    const ready = await prepare(
      { ...current, money, earlier: null },
      { beat: current.talk.position.getState().beat },
    );
    // Amounts with which a beat does not end must not be saved.
    await ready.whole;
    saveMoney(current.opened.opening, money, ownerOf(current));
    return ready;
  };

  return {
    /** A story was requested, and nothing of it can be shown yet. */
    isLoading,
    progress,
    talk: isShown ? (last?.talk ?? null) : null,
    waiting: isShown ? null : (last?.talk ?? null),
    id: isShown ? (last?.id ?? null) : null,
    opened: last?.opened,
    last: last && { id: last.id, story: last.talk.story },
    money: last?.money ?? {},
    /** What was entered for this story in an earlier visit, perhaps for another audience. */
    earlierMoney: last?.earlier ?? null,
    hide: () => setShown(false),
    resume: () => setShown(true),
    /** With `beat`, the story opens in that beat: at `at`, or else at its end. */
    open: (source: StorySource, start: Start = {}) => load(read(source, start)),
    /** Without any, the story has the amounts of its file again. */
    setMoney: (money: PresenterMoney) => last && load(reprice(last, money)),
  };
};
