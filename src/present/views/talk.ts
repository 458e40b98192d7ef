/**
 * The presenter's position in a story, and the navigation through it. It has no clock: the caller passes the elapsed
 * time to `tick`.
 */
import { createStore } from 'zustand/vanilla';
import type { BusinessImpact } from '../../simulation/domain/services/business-impact.ts';
import type { WorkStatus } from '../../simulation/domain/services/work.ts';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import { averageAt, steppedHour } from '../../simulation/domain/replay/insurance.ts';
import type { PlayedStory, Scene, WhatIf } from '../../simulation/domain/replay/story.ts';
import { SECOND, type SimMs } from '../../simulation/domain/units.ts';
import { withStore, type CreateSeekableRun } from '../../console/store/compare/seekable-run-store.ts';
import { countersOf, type Counter } from './counters.ts';
import { designsIn } from './designs.ts';
import { filmLegIn, SENTENCE_MS, nextTimeOf } from './pace.ts';
import type { DesignServices } from './picture/view.ts';

type Shown = {
  beat: number;
  scene: Scene;
  scenario: Scenario;
  seekableRun: ReturnType<typeof withStore>;
  /** Set during a question or free play. `returnAt` is the time in the beat to which the story returns. */
  aside: { whatIf: WhatIf | null; returnAt: SimMs } | null;
  at: SimMs;
  isPlaying: boolean;
  speed: number;
  /** How long the scene has played, in real time. */
  stoodMs: number;
  /** The cost of a working hour that the audience has chosen. The choice applies to the whole story. */
  hour?: number | undefined;
  /** Input waits for the rest of the story. */
  isWaiting?: boolean;
};

export type TalkPosition = Shown & {
  figures: Counter[];
  /** Both are about the whole datacenter, and null where that means nothing, as on a board or in a comparison. */
  work: WorkStatus | null;
  impact: BusinessImpact | null;
  /** Set in a story that compares designs. */
  designs: DesignServices[] | undefined;
};

/** The Film speed of a story while nothing is in progress. */
const WAITING_SPEED = 20;

/**
 * Returns the start of a scene: its first action, if that comes within a second, because the sentence must be true as
 * soon as it appears.
 */
const startOf = ({ playsFrom, to }: Scene, { orders }: Scenario): SimMs =>
  orders.find(({ at }) => at > playsFrom && at <= Math.min(to, playsFrom + SECOND))?.at ?? playsFrom;

/** Recomputes the `average` board and its sentence for the chosen cost of an hour. */
export const sceneWithHourCost = (scene: Scene, hour: number | undefined): Scene => {
  if (!scene.insurance || !scene.board || hour === undefined) return scene;
  const { finding, board } = averageAt(scene.insurance, hour);
  return { ...scene, board, screen: finding, result: finding };
};

export const isClosing = ({ insurance, board }: Scene): boolean => insurance !== undefined && !board;

export const isBoard = ({ board, insurance }: Scene): boolean => (board ?? insurance) !== undefined;

const projected = (shown: Shown, story: PlayedStory): TalkPosition => {
  const { money, isComparison } = story;
  const { seekableRun, scenario, at } = shown;
  const scene = sceneWithHourCost(shown.scene, shown.hour);
  seekableRun.show(at);
  // Designs side by side have no services in common, unless the story prices or defines them.
  const hasServices = money !== null || scenario.services?.length || !isComparison;
  const hasPeople = hasServices && scene.camera.sides.length < 2 && !scene.board && !scene.insurance;
  // A plain picture with people shows no figures of machines unless the story names them.
  const isBare = hasPeople && scene.camera.isPlain && scene.figures.length === 0;
  const figures = isBare ? [] : countersOf(shown, seekableRun.measure, money !== null);
  return {
    ...shown,
    scene,
    figures,
    work: hasPeople ? seekableRun.work() : null,
    impact: hasPeople ? seekableRun.businessImpact() : null,
    designs: designsIn(scene, story, seekableRun),
    isPlaying: shown.isPlaying && at < scene.to,
  };
};

export class Talk {
  readonly story: PlayedStory;
  /** The titles of the beats that follow those of `story`, and are still being prepared. */
  readonly upcoming: readonly string[];
  readonly position;
  #waiting: ((talk: Talk) => void) | undefined;
  readonly #seekableRunOf: CreateSeekableRun;
  readonly #runs = new Map<Scenario, Pick<Shown, 'scenario' | 'seekableRun'>>();

  constructor(story: PlayedStory, seekableRunOf: CreateSeekableRun, upcoming: readonly string[] = []) {
    this.story = story;
    this.upcoming = upcoming;
    this.#seekableRunOf = seekableRunOf;
    this.position = createStore<TalkPosition>(() => projected(this.#beat(0), story));
  }

  get isComplete(): boolean {
    return this.upcoming.length === 0;
  }

  /**
   * Runs input that needs a beat: now, or else on the talk that has it. Only the last input waits, because a presenter
   * who sees nothing happen presses the key again.
   */
  whenReady(beat: number, input: (talk: Talk) => void): void {
    const isReady = this.isComplete || beat < this.story.beats.length;
    this.#waiting = isReady ? undefined : (talk) => talk.whenReady(beat, input);
    if (!isReady || this.position.getState().isWaiting) this.position.setState({ isWaiting: !isReady });
    if (isReady) input(this);
  }

  /** Returns a talk with more beats that continues from the picture shown, after the input that has waited. */
  grown(story: PlayedStory, upcoming?: readonly string[]): Talk {
    const talk = new Talk(story, this.#seekableRunOf, upcoming);
    const shown = this.position.getState();
    // The run stays, so that the picture is not drawn again. The pace depends on the first mark after the beat, too.
    const { marks } = (shown.aside ? shown : talk.#beat(shown.beat)).seekableRun;
    talk.position.setState({ ...shown, seekableRun: { ...shown.seekableRun, marks }, isWaiting: false });
    this.#waiting?.(talk);
    return talk;
  }

  /** The questions of the whole story, beginning with those of this beat. */
  questions(beat = this.position.getState().beat): WhatIf[] {
    const { beats } = this.story;
    return [...new Set([beats[beat], ...beats].flatMap(({ whatIfs }) => whatIfs))];
  }

  /** Handles the Next key. Returns false at the end of the story. */
  next(): boolean {
    const { beat, scene, aside, at, isPlaying } = this.position.getState();
    if (this.#stepHour(1)) return true;
    if (aside && (aside.whatIf === null || at >= scene.to)) this.back();
    else if (at < scene.to) this.#set(isPlaying ? { at: scene.to } : { isPlaying: true });
    else if (beat + 1 < this.story.beats.length) this.play(beat + 1);
    else return false;
    return true;
  }

  /** Handles the Back key: leaves an aside, or pauses at the end of the previous beat. */
  back(): void {
    const { beat, aside } = this.position.getState();
    if (this.#stepHour(-1)) return;
    if (aside) this.#set({ ...this.#beat(beat), at: aside.returnAt, isPlaying: false });
    else if (beat > 0) this.showAt(beat - 1);
    else this.#set({ ...this.#beat(0), isPlaying: false });
  }

  play(beat: number): void {
    this.#set(this.#beat(beat));
  }

  /** Pauses at the instant of a beat that is closest to `at`. */
  showAt(beat: number, at = Infinity): void {
    const shown = this.#beat(Math.min(beat, this.story.beats.length - 1));
    this.#set({ ...shown, at: Math.max(shown.at, Math.min(at, shown.scene.to)), isPlaying: false });
  }

  /** Returns the picture at the end of a beat, with a run of its own, so that all beats can be drawn at once. */
  still(beat: number, hour: number | undefined): TalkPosition {
    const shown = { ...this.#beat(beat), at: this.story.beats[beat].to, isPlaying: false, hour };
    // A board reads nothing of its run, and playing a large datacenter takes seconds.
    if (isBoard(shown.scene))
      return {
        ...shown,
        scene: sceneWithHourCost(shown.scene, hour),
        figures: [],
        work: null,
        impact: null,
        designs: undefined,
      };
    return projected({ ...shown, ...this.#run(shown.scenario) }, this.story);
  }

  setPlaying(isPlaying: boolean): void {
    this.#set({ isPlaying });
  }

  setHour(hour: number): void {
    this.#set({ hour });
  }

  ask(whatIf: WhatIf): void {
    const { scene, scenario } = whatIf;
    this.#set({ ...this.#run(scenario), ...this.#aside(whatIf), scene, at: startOf(scene, scenario) });
  }

  /** Continues the simulation without the story's later actions. `power` cuts or restores the power of a host. */
  playFreely(power?: { do: 'injectFault' | 'healFault'; host: string }): void {
    const { scene, at: now } = this.position.getState();
    const scenario = this.soFar();
    const at = now + 1;
    if (power) scenario.orders.push({ ...power, at, fault: 'nodePowerLoss' });
    const endless: Scene = {
      ...scene,
      from: scene.to === Infinity ? scene.from : now,
      to: Infinity,
      pace: 'film',
      camera: { ...scene.camera, sides: [], detail: null },
      figures: [],
      plan: undefined,
      board: undefined,
      sideBoard: undefined,
      insurance: undefined,
      timeLine: undefined,
    };
    this.#set({ ...this.#run(scenario), ...this.#aside(null), scene: endless, at });
  }

  /** Returns the scenario, cut off at the current time. */
  soFar() {
    const { scenario, at } = this.position.getState();
    return {
      ...scenario,
      orders: scenario.orders.filter((timedAction) => timedAction.at <= at),
      untilMs: at,
    };
  }

  tick(wallMs: number): void {
    const { scene, scenario, seekableRun, at, isPlaying, stoodMs: before } = this.position.getState();
    if (!isPlaying) return;
    const waiting = scene.to === Infinity ? 1 : WAITING_SPEED;
    const leg = scene.pace === 'film' ? filmLegIn(seekableRun, at) : undefined;
    const wanted = scene.pace === 'film' ? (leg?.speed ?? waiting) : scene.pace;
    const readable = Math.max(1, Math.floor((scene.to - startOf(scene, scenario)) / SENTENCE_MS));
    const step = nextTimeOf(at, wallMs, Math.min(wanted, readable), seekableRun.marks);
    const stoodMs = before + wallMs;
    // A scene that is too short even in real time holds just before its end, where its sentence is still true.
    const last = stoodMs < SENTENCE_MS ? scene.to - 1 : scene.to;
    const action = scenario.orders.find((timedAction) => timedAction.at > at)?.at ?? Infinity;
    this.#set({ speed: step.speed, at: Math.min(step.at, action, last, leg?.to ?? Infinity), stoodMs });
  }

  /**
   * Steps the slider of the closing board, for which a clicker has no other buttons. Returns false at the slider's
   * ends, and in other scenes.
   */
  #stepHour(by: 1 | -1): boolean {
    const { scene, aside, hour } = this.position.getState();
    if (aside || !isClosing(scene)) return false;
    const next = steppedHour(scene.insurance!, hour ?? scene.insurance!.workingHour, by);
    // Stepping past an end clears the choice: a presenter who only passes through has not chosen that value.
    this.#set({ hour: next });
    return next !== undefined;
  }

  #run(scenario: Scenario) {
    return { scenario, seekableRun: withStore(this.#seekableRunOf(scenario, this.story.money)) };
  }

  #beat(beat: number): Shown {
    const scene = this.story.beats[beat];
    const { scenario } = scene;
    if (!this.#runs.has(scenario)) this.#runs.set(scenario, this.#run(scenario));
    const at = startOf(scene, scenario);
    return {
      ...this.#runs.get(scenario)!,
      beat,
      scene,
      aside: null,
      at,
      isPlaying: true,
      speed: scene.pace === 'film' ? 1 : scene.pace,
      stoodMs: 0,
    };
  }

  #aside(whatIf: WhatIf | null) {
    const { aside, at } = this.position.getState();
    return { aside: { whatIf, returnAt: aside?.returnAt ?? at }, isPlaying: true, stoodMs: 0 };
  }

  #set(change: Partial<Shown>): void {
    this.position.setState((before) => projected({ ...before, ...change }, this.story));
  }
}
