/** Reads a story in two steps, because the story names the datacenter file that it needs. */
import type { Scenario } from '../../domain/scenario.ts';
import { asMeant } from '../../scenario/schema/as-meant.ts';
import { indexOf } from '../../scenario/checks/check.ts';
import { kindProblem, STORY_FORMAT } from '../../scenario/file-kind.ts';
import { datacenterFile } from '../../scenario/schema/file-schema.ts';
import { MOST_PROBLEMS } from '../../scenario/limits.ts';
import { datacenterAsMeant, parseNewScenario, type Parsed } from '../../scenario/parse.ts';
import { needed, problemsOf, type ScenarioProblem } from '../../scenario/problems.ts';
import { checkStory } from './check.ts';
import { storyFile, type StoryFile } from './schema.ts';
import { withPoolsAsArrays } from '../../scenario/pools.ts';

export type Refused = { ok: false; problems: ScenarioProblem[] };

export const refused = (problems: ScenarioProblem[]): Refused => ({
  ok: false,
  problems: problems.slice(0, MOST_PROBLEMS),
});

/** Whether JSON is meant as a story, even if it has mistakes. */
export const isStory = (file: unknown): boolean =>
  typeof file === 'object' &&
  file !== null &&
  ('beats' in file || ('format' in file && file.format === STORY_FORMAT));

export const readStory = (typed: unknown): { ok: true; story: StoryFile } | Refused => {
  const file = asMeant(storyFile, typed);
  if (!isStory(file))
    return refused([
      kindProblem({ is: 'not a story', next: `Choose a JSON file whose "format" is "${STORY_FORMAT}".` }),
    ]);
  const read = storyFile.safeParse(file, { error: needed });
  return read.success
    ? { ok: true, story: read.data }
    : refused(read.error.issues.flatMap((issue) => problemsOf(issue, file)));
};

const ownActions = (scenario: Scenario): ScenarioProblem[] =>
  (['orders', 'randomFaults'] as const)
    .filter((field) => scenario[field].length > 0)
    .map((field) => ({
      field,
      reason: 'In a story, only the beats start actions and faults.',
      next: 'Remove this field, and add the actions to the "orders" of a beat.',
    }));

/** Reads the datacenter of a story, and checks the story against it. */
export const withDatacenter = (story: StoryFile, typed: unknown): Parsed => {
  const datacenter = datacenterAsMeant(typed);
  const read = parseNewScenario(datacenter);
  const ofDatacenter = read.ok ? ownActions(read.scenario) : read.problems;
  if (ofDatacenter.length > 0)
    return refused(
      ofDatacenter.map(({ field, reason, next }) => ({
        field: field === '' ? story.datacenter : `${story.datacenter}: ${field}`,
        reason,
        next,
      })),
    );
  const problems = checkStory(story, indexOf(withPoolsAsArrays(datacenterFile.parse(datacenter))));
  return problems.length > 0 ? refused(problems) : read;
};
