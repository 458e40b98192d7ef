/** Goes through the script with the answers so far, up to the first scene without one. */
import { clamp } from '../../../lib/format/numbers.ts';
import { MISSING_ENTRIES } from '../../../simulation/domain/backup/stores.ts';
import { EMPTY_RUNBOOK } from '../../../simulation/domain/failures/runbook.ts';
import { strikeTitle } from '../../../simulation/domain/failures/strike.ts';
import { MAX_SPEED } from '../../../simulation/domain/film/pace.ts';
import type { PlayedStory } from '../../../simulation/domain/replay/story.ts';
import { MINUTE, SECOND, type SimMs } from '../../../simulation/domain/units.ts';
import type { StrikeFile } from '../../story/staged-strike.ts';
import { isSameOutcome } from '../model/consequences.ts';
import { AT_THE_SCENE, SCRIPTS, type Situation, type WrittenScene } from '../model/scenes.ts';
import type {
  AnsweredScene,
  Decisions,
  Inputs,
  RoomOutcome,
  RoomQuestion,
  SceneId,
  TabletopStep,
} from '../model/tabletop.ts';
import type { RoomPlays } from './plays.ts';

/** A scene without a time of its own follows after this long. */
const BETWEEN_SCENES_MS = 15 * MINUTE;
/** The exercise opens on the intact datacenter. */
const BEFORE_MS = 2 * SECOND;
/** How long the room watches the time between two scenes pass. */
const WATCHED_MS = 5 * SECOND;

/** Returns why there is nothing to decide, with what to enter; null if there is. */
export const obstacleIn = (plays: RoomPlays): string | null => {
  if (plays.setting.rows.length === 0)
    return 'No machine runs, so a disaster stops nothing. Enter your machines in Setup.';
  const { play, outcome } = plays.with({});
  const unknown = outcome.cells.find((it) => it.unknown)?.unknown;
  if (unknown && unknown !== 'files')
    return `The outcome depends on ${MISSING_ENTRIES[unknown]}. ${NEXT_STEPS[unknown]}`;
  return play.services.some(({ downtimeMs }) => downtimeMs !== 0)
    ? null
    : 'No service stops in this disaster, so the room has nothing to decide. Choose another runbook.';
};

const NEXT_STEPS: Record<keyof typeof MISSING_ENTRIES, string> = {
  backups: 'Enter the backup stores in Setup, or that there are none.',
  place: 'Enter the place of each backup store in Setup.',
  role: 'Confirm in Setup which machines are domain controllers.',
  test: 'Test it again, and enter the result in Setup.',
};

/** Whether the same services are back by then, each since the same time. */
const hasSamePast = ({ cells }: RoomOutcome, base: RoomOutcome, atMs: SimMs): boolean =>
  cells.every(({ downtimeMs }, i) => {
    const [a, b] = [downtimeMs, base.cells[i].downtimeMs].map((ms) => Math.min(atMs, ms ?? Infinity));
    return a === b;
  });

/**
 * An input holds from the disaster on. Another order, for example, could give the memory for replicas to other machines.
 * An answer that would so change the past is not offered.
 */
const questionOf = (
  id: SceneId,
  scene: WrittenScene,
  atMs: SimMs,
  inputs: Inputs,
  plays: RoomPlays,
): RoomQuestion | null => {
  const base = plays.with(inputs).outcome;
  const answers = scene.answers
    .map((answer) => ({
      ...answer,
      ...(answer.toldAt === AT_THE_SCENE && { toldAt: atMs }),
      outcome: plays.with({ ...inputs, ...answer.inputs }).outcome,
    }))
    .filter(({ outcome }) => hasSamePast(outcome, base, atMs))
    // Without backups, the replicas would be started anyway.
    .filter((it) => !it.inputs?.skipsReplicas || !isSameOutcome(it.outcome, base));
  const isIdle = answers.every((it) => it.inputs && isSameOutcome(it.outcome, base));
  return isIdle && id !== 'alarm' ? null : { ...scene, id, atMs, answers };
};

const storyOf = (
  { scenario, failsAt, fault, steps }: StrikeFile,
  title: string,
  fromMs: SimMs,
  toMs: SimMs,
): PlayedStory => {
  const from = failsAt + fromMs;
  const to = failsAt + toMs;
  const found = scenario.orders.map((it) => ({ ...it, at: 0 }));
  // What is done at the instant of a scene is still to be decided.
  const played = {
    ...scenario,
    orders: [...found, fault, ...steps.filter(({ at }) => at < to)],
    untilMs: to,
  };
  const beat = {
    title,
    from,
    playsFrom: from,
    to,
    pace: clamp(Math.round((to - from) / WATCHED_MS), 1, MAX_SPEED),
    camera: { sides: [], detail: null, isPlain: true },
    screen: title,
    result: title,
    figures: [],
    say: '',
    whatIfs: [],
    scenario: played,
  };
  return {
    title,
    takes: '',
    audience: '',
    shows: '',
    scenario: played,
    money: null,
    beats: [beat],
    isComparison: false,
  };
};

const scenesAhead = (plays: RoomPlays, inputs: Inputs, durations: Decisions['durations'], from: number) => {
  const { strike, setup, setting } = plays;
  const { play, outcome } = plays.with(inputs);
  const services = setting.rows.flatMap(({ name }) => (name === setting.rest ? [] : name));
  const situation: Situation = {
    strike,
    runbook: setup.runbook ?? EMPTY_RUNBOOK,
    play,
    cells: outcome.cells,
    services,
    durations,
  };
  return SCRIPTS[strike.failure as keyof typeof SCRIPTS].slice(from).flatMap(([id, write], i) => {
    const scene = write(situation);
    return scene ? { id, scene, index: from + i } : [];
  });
};

export const stepOf = (plays: RoomPlays, { answers, durations }: Decisions): TabletopStep => {
  const past: AnsweredScene[] = [];
  let inputs: Inputs = {};
  let question: RoomQuestion | null = null;
  let ahead = scenesAhead(plays, inputs, durations, 0);
  while (ahead.length > 0 && !question) {
    const [{ id, scene, index }, ...later] = ahead;
    const lastMs = past.at(-1)?.atMs ?? 0;
    const latestMs = Math.min(...later.map((it) => it.scene.atMs ?? Infinity).filter((ms) => ms >= lastMs));
    const atMs = Math.max(lastMs, Math.min(scene.atMs ?? lastMs + BETWEEN_SCENES_MS, latestMs));
    const asked = questionOf(id, scene, atMs, inputs, plays);
    const chosen = asked?.answers.find((it) => it.id === answers[id]);
    if (asked && chosen) past.push({ ...asked, chosen });
    else question = asked;
    inputs = { ...inputs, ...chosen?.inputs };
    ahead = scenesAhead(plays, inputs, durations, index + 1);
  }
  const { play, outcome, course } = plays.with(inputs);
  const title = strikeTitle(plays.strike);
  const fromMs = past.at(-1)?.atMs ?? -BEFORE_MS;
  // The picture shows that the last service is back, but not the days of clearing up that may follow.
  const toMs =
    question?.atMs ?? Math.max(fromMs, ...outcome.cells.map((it) => (it.downtimeMs ?? 0) + SECOND));
  return {
    title,
    startsAt: course.scenario.startsAt,
    firstWeekday: new Date(`${course.scenario.startsAt}Z`).getUTCDay(),
    failsAt: course.failsAt,
    currency: plays.currency,
    rows: plays.setting.rows,
    past,
    question,
    upcoming: ahead.map(({ scene }) => scene.title),
    planned: plays.with({}).outcome,
    ours: outcome,
    waits: play.steps.flatMap(({ text, fromMs: from, toMs: to, isAssumed }) =>
      isAssumed ? { text, fromMs: from, toMs: to } : [],
    ),
    story: storyOf(course, title, fromMs, toMs),
    storyKey: JSON.stringify([inputs, fromMs, toMs]),
  };
};
