/** A tabletop exercise. Its whole state is a setup, a disaster and the answers; all else is calculated from those. */
import type { ServiceRow } from '../../../simulation/domain/failures/judge.ts';
import type { Cell, PlayedStep } from '../../../simulation/domain/failures/outcome.ts';
import type { OwnStep } from '../../../simulation/domain/failures/runbook.ts';
import type { RunbookStrike } from '../../../simulation/domain/failures/strike.ts';
import type { PlayedStory } from '../../../simulation/domain/replay/story.ts';
import type { SimMs } from '../../../simulation/domain/units.ts';

export const TABLETOP_FORMAT = 'failover-lab-tabletop/1';

export type SceneId =
  | 'alarm'
  | 'evidence'
  | 'regulator'
  | 'press'
  | 'ransom'
  | 'backup'
  | 'failover'
  | 'hardware'
  | 'insurer'
  | 'order'
  | 'lostWork';

/** What answers change in the play of the disaster. Times are added to those of the runbook. */
export type Inputs = {
  delayMs?: SimMs;
  /** A second wait, before the hosts are reinstalled. */
  evidenceMs?: SimMs;
  decisionMs?: SimMs;
  hardwareMs?: SimMs;
  /** The service that comes back first. */
  first?: string;
  skipsReplicas?: true;
  isBeforeBreakIn?: true;
};

/** `cost` is that of the downtime. It is null if a service does not come back. */
export type RoomOutcome = { cells: Cell[]; cost: { amount: number; isComplete: boolean } | null };

/** Each disaster has one scene with a deadline. */
export const toldAfter = ({ failure }: RunbookStrike) => (failure === 'ransomware' ? 'regulator' : 'insurer');

export type RoomAnswer = {
  id: string;
  label: string;
  /** The decision as a sentence in the past, without its period. */
  done: string;
  /** An answer without inputs is only recorded. */
  inputs?: Inputs;
  /** Its duration, if the facilitator may overwrite it. */
  suggestedMs?: SimMs;
  /** The benefit or risk that the simulation cannot see. */
  unseen?: string;
  /** What *Keep in the runbook* enters: a blocking step, or the first row of the services. */
  keeps?: Pick<OwnStep, 'text' | 'minutes'> | { first: string };
  /** What must be done before anybody can rely on it. */
  action?: string;
  /** For a scene with a deadline: when the report is made. `end`: once services are back; `never`. */
  toldAt?: SimMs | 'end' | 'never';
};

/** Times count from the disaster. */
export type RoomScene<Answer = RoomAnswer> = {
  id: SceneId;
  title: string;
  atMs: SimMs;
  news: string;
  role: string;
  question: string;
  /** For the facilitator. */
  script: string;
  answers: Answer[];
};

/** `outcome` follows from this answer and the earlier ones, if the room then keeps to the runbook. */
export type PlayedAnswer = RoomAnswer & { outcome: RoomOutcome };
export type RoomQuestion = RoomScene<PlayedAnswer>;
export type AnsweredScene = RoomQuestion & { chosen: PlayedAnswer };

/** The exercise after some answers. Without a `question`, it has ended. */
export type TabletopStep = {
  title: string;
  startsAt: string;
  /** That of `startsAt`; 0 is Sunday. */
  firstWeekday: number;
  /** When the disaster strikes, on the clock of `story`. */
  failsAt: SimMs;
  currency: string;
  /** In the order of the cells of each outcome. */
  rows: readonly ServiceRow[];
  past: AnsweredScene[];
  question: RoomQuestion | null;
  /** The titles of the scenes that will probably follow. */
  upcoming: string[];
  planned: RoomOutcome;
  ours: RoomOutcome;
  /** The steps of the recovery whose length is assumed. */
  waits: Pick<PlayedStep, 'text' | 'fromMs' | 'toMs'>[];
  /** One beat, from the last scene to this one. Steps with the same `storyKey` have the same. */
  story: PlayedStory;
  storyKey: string;
};

/** The answers' ids, and the durations that the facilitator has overwritten, by the id of their answer. */
export type Decisions = {
  answers: Partial<Record<SceneId, string>>;
  durations: Record<string, SimMs>;
};

/** `file` is the text of a datacenter file, which `key` identifies. */
export type TabletopJob = Decisions & { key: string; file: string; strike: RunbookStrike };

export type RoomAction = { id: string; text: string; owner: string; date: string; isRemoved?: true };

/** All that is stored beside the datacenter file. */
export type Tabletop = Decisions & {
  format: typeof TABLETOP_FORMAT;
  /** That of the datacenter. */
  name: string;
  strike: RunbookStrike;
  isSample: boolean;
  /** When it began, as an ISO time. */
  heldAt: string;
  minutesUsed: number;
  participants: string;
  /** From the alarm. */
  deadlineHours: number | null;
  /** The answer that is chosen in the open scene. */
  choice: string | null;
  notes: Partial<Record<SceneId, string>>;
  actions: RoomAction[];
};

/** The time limit for reporting a breach of personal data in the EU (GDPR, Article 33). */
const REGULATOR_HOURS = 72;

export const newTabletop = (about: Pick<Tabletop, 'name' | 'strike' | 'isSample' | 'heldAt'>): Tabletop => ({
  format: TABLETOP_FORMAT,
  ...about,
  minutesUsed: 0,
  participants: '',
  deadlineHours: toldAfter(about.strike) === 'regulator' ? REGULATOR_HOURS : null,
  answers: {},
  durations: {},
  choice: null,
  notes: {},
  actions: [],
});
