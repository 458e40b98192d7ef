/** Plays a checked story on the engine, to find where each beat ends and which figures its texts have. */
import { watch } from '../conditions/watch.ts';
import type { Scenario } from '../../domain/scenario.ts';
import type { Beat, StoryAmounts, PlayedStory, Scene, WhatIf } from '../../domain/runs/story.ts';
import { SECOND } from '../../domain/units.ts';
import { clamp } from '../../format/numbers.ts';
import type { Tell } from '../../scenario/checks/check.ts';
import { toCondition } from '../../scenario/parse.ts';
import { fieldOf, type Path, type ScenarioProblem } from '../../scenario/problems.ts';
import { amountsOf, withAmounts } from './amounts.ts';
import { filled, measured } from './figures.ts';
import { cameraOf, placesIn } from './parts.ts';
import { arguedOf, barsOf } from './scene-board.ts';
import type { StoryFile, WrittenCamera, WrittenScene } from './schema.ts';
import { advance, branchOf, newTake, scenarioOf, type Take } from './take.ts';
import { timeLineOf } from './time-line.ts';

/** `mistakes` keep a scene from ending. `untrue` are claims that do not hold and sentences that do not fit. */
type Findings = { mistakes: ScenarioProblem[]; untrue: ScenarioProblem[] };

/** One line on a projector that can be read from the back row. */
const MOST_CHARACTERS = 60;

const into =
  (problems: ScenarioProblem[], scene: Path): Tell =>
  (path, reason, next) =>
    problems.push({ field: fieldOf([...scene, ...path]), reason, next });

const playScene = (
  take: Take,
  written: WrittenScene & Pick<StoryFile, 'rooms' | 'comparison'> & { camera: WrittenCamera },
  path: Path,
  findings: Findings,
): Scene | null => {
  const { world } = take.engine;
  const doubt = into(findings.untrue, path);
  const sentence = (field: string, text: string, finding?: string): string => {
    const said = filled(text, take, finding);
    if (said.length > MOST_CHARACTERS)
      doubt([field], `"${said}" has ${said.length} characters.`, `Shorten it to ${MOST_CHARACTERS}.`);
    return said;
  };
  const [from, before, firstOrder] = [world.now, placesIn(world), take.given.length];
  // In a still picture it can wait for the plan, which then gives its verdict, too.
  const opening = written.until.length > 0 ? sentence('screen', written.screen) : null;
  const claims = written.expect.map(toCondition);
  const { look, verdict } = watch(world, take.tally, claims);
  if (!advance(take, written, look, into(findings.mistakes, path))) return null;
  claims.forEach((claim, i) => {
    for (const line of verdict(claim))
      doubt(['expect', i], `${line}.`, 'Correct the claim and the text that makes it.');
  });
  const camera = cameraOf(written.camera, take.scenario, [...before, ...placesIn(world)]);
  const { finding = '', ...argued } = arguedOf(take, written, camera, into(findings.mistakes, path));
  const figures = written.figures.map(({ label, value }) => ({ label, of: value, ...measured(value, take) }));
  const isWaitShown = written.repair && written.orders.length === 0;
  const { skip } = written;
  const first = take.given.slice(firstOrder).find(({ at }) => at >= from + skip)?.at;
  const start = isWaitShown || first === undefined ? from + skip : first - SECOND;
  return {
    from,
    playsFrom: clamp(start, from, world.now),
    to: world.now,
    pace: written.pace,
    camera: { ...camera, rooms: written.rooms },
    screen: opening ?? sentence('screen', written.screen, finding),
    result:
      written.result === undefined
        ? filled(written.screen, take, finding)
        : sentence('result', written.result, finding),
    figures,
    ...(camera.detail === 'cost' && barsOf(take, written, figures)),
    ...argued,
    ...(camera.detail === 'timeline' && { timeLine: timeLineOf(take, camera.sides) }),
  };
};

/** The story has only the beats in front of the first one that does not end. */
export const playStory = (
  file: StoryFile,
  scenario: Scenario,
  money: StoryAmounts | null = amountsOf(file, scenario),
): { story: PlayedStory } & Findings => {
  const take = newTake(withAmounts(scenario, money), money);
  const findings: Findings = { mistakes: [], untrue: [] };
  const beats: Beat[] = [];
  const { rooms, comparison } = file;
  let camera: WrittenCamera = { sides: [], detail: null };
  for (const [i, beat] of file.beats.entries()) {
    camera = beat.camera ?? camera;
    const played = playScene(take, { ...beat, camera, rooms, comparison }, ['beats', i], findings);
    if (played === null) break;
    const whatIfs = beat.whatIfs.flatMap(({ question, answer, ...written }, key): WhatIf[] => {
      const branch = branchOf(take);
      const scene = playScene(
        branch,
        { camera, rooms, comparison, ...written },
        ['beats', i, 'whatIfs', key],
        findings,
      );
      return scene ? [{ question, answer: filled(answer, branch), scene, scenario: scenarioOf(branch) }] : [];
    });
    beats.push({ title: beat.title, ...played, say: filled(beat.say ?? '', take), whatIfs });
  }
  const { title, takes = '', audience = '', shows = '' } = file;
  return { story: { title, takes, audience, shows, scenario: scenarioOf(take), money, beats }, ...findings };
};
