/** Plays a checked story on the engine, to find where each beat ends and which figures its texts have. */
import { watch } from '../../simulation/replay/conditions/watch.ts';
import type { Beat, StoryAmounts, PlayedStory, Scene, WhatIf } from '../../simulation/domain/replay/story.ts';
import { SECOND } from '../../simulation/domain/units.ts';
import { clamp } from '../../lib/format/numbers.ts';
import type { ReportProblem } from '../../simulation/scenario/checks/check.ts';
import { toCondition } from '../../simulation/scenario/parse.ts';
import { fieldOf, type FieldPath, type ScenarioProblem } from '../../simulation/scenario/problems.ts';
import { advanceScene } from './advance.ts';
import { amountsOf, withAmounts } from './amounts.ts';
import { withStoryFigures, measured } from './planned-figures.ts';
import { playedOutage, type PlayedOutage } from './insurance.ts';
import { cameraOf, vmLocationsIn } from './parts.ts';
import type { Datacenters } from './read.ts';
import { boardWithFindingOf, barsOf, type StagedScene } from './scene-board.ts';
import type { StoryFile, WrittenCamera, WrittenOutage, WrittenScene } from './schema.ts';
import { branchOf, newTake, scenarioOfTake, type Take } from './take.ts';
import { timeLineOf } from './time-line.ts';

/** `mistakes` keep a scene from ending. `untrue` are false claims and sentences that are too long. */
type Findings = { mistakes: ScenarioProblem[]; untrue: ScenarioProblem[] };

/** The length of one projector line that can be read from the back row. */
const MAX_CHARACTERS = 60;

const into =
  (problems: ScenarioProblem[], scene: FieldPath): ReportProblem =>
  (path, reason, next) =>
    problems.push({ field: fieldOf([...scene, ...path]), reason, next });

const playScene = (
  take: Take,
  written: StagedScene & Pick<StoryFile, 'rooms' | 'plain' | 'memory'> & { camera: WrittenCamera },
  path: FieldPath,
  findings: Findings,
): Scene | null => {
  const { world } = take.engine;
  const doubt = into(findings.untrue, path);
  const sentence = (field: string, text: string, finding?: string): string => {
    const filledText = withStoryFigures(text, take, finding);
    if (filledText.length > MAX_CHARACTERS)
      doubt(
        [field],
        `"${filledText}" has ${filledText.length} characters.`,
        `Shorten it to ${MAX_CHARACTERS}.`,
      );
    return filledText;
  };
  const [from, before, firstOrder] = [world.now, vmLocationsIn(world), take.given.length];
  // In a still picture, the sentence is filled in after the plan is computed, so that its verdict can reuse the plan.
  const opening = written.until.length > 0 ? sentence('screen', written.screen) : null;
  const claims = written.expect.map(toCondition);
  const { look, verdict } = watch(world, take.tally, claims);
  if (!advanceScene(take, written, look, into(findings.mistakes, path))) return null;
  claims.forEach((claim, i) => {
    for (const line of verdict(claim))
      doubt(['expect', i], `${line}.`, 'Correct the claim and the text that makes it.');
  });
  const camera = cameraOf(written.camera, take.scenario, [...before, ...vmLocationsIn(world)]);
  const { finding = '', ...argued } = boardWithFindingOf(
    take,
    written,
    camera,
    into(findings.mistakes, path),
  );
  const figures = written.figures.map(({ label, value, fixed }) =>
    fixed ? { label, of: '', value, amount: 0 } : { label, of: value, ...measured(value, take) },
  );
  const isWaitShown = (written.repair || written.rebuild) && written.orders.length === 0;
  const { skip } = written;
  const first = take.given.slice(firstOrder).find(({ at }) => at >= from + skip)?.at;
  const start = isWaitShown || first === undefined ? from + skip : first - SECOND;
  return {
    from,
    playsFrom: clamp(start, from, world.now),
    to: world.now,
    pace: written.pace,
    camera: { ...camera, rooms: written.rooms, isPlain: written.plain, hasMemory: written.memory },
    screen: opening ?? sentence('screen', written.screen, finding),
    result:
      written.result === undefined
        ? withStoryFigures(written.screen, take, finding)
        : sentence('result', written.result, finding),
    figures,
    ...(camera.detail === 'cost' && barsOf(take, written, figures)),
    ...argued,
    ...(camera.detail === 'timeline' && { timeLine: timeLineOf(take, camera.sides) }),
  };
};

const EVERYTHING: WrittenCamera = { sides: [], detail: null };

/** Measures the outages that boards take from the beat that has just ended. */
const outagesEndingIn = ({ beats }: StoryFile, i: number, take: Take, findings: Findings) =>
  beats
    .flatMap((beat) => [beat, ...beat.whatIfs])
    .flatMap(({ outages = [] }) => outages.filter(({ beat }) => beat === beats[i].title))
    .map((written) => {
      const played = playedOutage(take, written);
      if (!played.isOver)
        into(findings.mistakes, ['beats', i])(
          ['until'],
          'The closing board takes an outage from this beat, but people still wait at its end.',
          'Wait for the services, as in { "service": "Mail", "state": "Available" }.',
        );
      return [written, played] as const;
    });

export type PlayedBeats = { story: PlayedStory } & Findings;

/**
 * Plays all beats. After each but the last, it yields a function that returns the story so far. The returned story stops
 * before the first beat that does not end.
 */
export function* playBeats(
  file: StoryFile,
  datacenters: Datacenters,
  money: StoryAmounts | null = amountsOf(file, datacenters[file.datacenter]),
): Generator<() => PlayedBeats, PlayedBeats> {
  const takeOf = (name: string) => newTake(withAmounts(datacenters[name], money), money);
  const findings: Findings = { mistakes: [], untrue: [] };
  const outages = new Map<WrittenOutage, PlayedOutage>();
  const takes = [takeOf(file.datacenter)];
  const playedBeats: { beat: Omit<Beat, 'scenario'>; take: number }[] = [];
  let [camera, rooms] = [EVERYTHING, file.rooms];
  const staged = (written: WrittenScene) => ({
    ...written,
    camera: written.camera ?? camera,
    rooms,
    plain: file.plain,
    memory: file.memory,
    comparison: file.comparison,
    played: (written.outages ?? []).map((one) => outages.get(one)!),
  });
  const soFar = (): PlayedBeats => {
    const scenarios = takes.map(scenarioOfTake);
    const beats = playedBeats.map(({ beat, take }) => ({ ...beat, scenario: scenarios[take] }));
    const { title, audience = '', shows = '' } = file;
    const scenario = beats.at(0)?.scenario ?? scenarios[0];
    const isComparison = file.beats.some((beat) => (beat.camera?.sides.length ?? 0) > 1);
    const card = { title, takes: file.takes ?? '', audience, shows };
    return { story: { ...card, scenario, money, beats, isComparison }, ...findings };
  };
  for (const [i, beat] of file.beats.entries()) {
    if (i > 0) yield soFar;
    if (beat.datacenter) {
      takes.push(takeOf(beat.datacenter));
      [camera, rooms] = [EVERYTHING, beat.datacenter === file.datacenter ? file.rooms : undefined];
    }
    const take = takes.at(-1)!;
    camera = beat.camera ?? camera;
    const played = playScene(take, staged(beat), ['beats', i], findings);
    if (played === null) break;
    for (const [written, outage] of outagesEndingIn(file, i, take, findings)) outages.set(written, outage);
    const whatIfs = beat.whatIfs.flatMap(({ question, answer, ...written }, key): WhatIf[] => {
      const branch = branchOf(take);
      const scene = playScene(branch, staged(written), ['beats', i, 'whatIfs', key], findings);
      return scene
        ? [{ question, answer: withStoryFigures(answer, branch), scene, scenario: scenarioOfTake(branch) }]
        : [];
    });
    const say = withStoryFigures(beat.say ?? '', take);
    playedBeats.push({ beat: { title: beat.title, ...played, say, whatIfs }, take: takes.length - 1 });
  }
  return soFar();
}
