/** Plays a draft, and reports what its trainer must change, in the editor's terms. */
import type { DrillVerdict } from '../../simulation/domain/exercise/attempt.ts';
import type { Draft, DraftProblem, DraftStep, RecordedDraft, TriedDraft } from '../model/draft.ts';
import { FULL_SCORE, PASSING_SCORE, type Drill } from '../../simulation/domain/exercise/drill.ts';
import type { ScenarioProblem } from '../../simulation/scenario/problems.ts';
import { playSolution } from '../drill/play.ts';
import { proveDrill } from '../drill/prove.ts';
import { readDrill } from '../drill/read.ts';
import { composeDrill } from './compose.ts';

const isBlank = (text: string): boolean => text.trim() === '';

const problemsIn = (step: DraftStep, texts: readonly (string | false)[]): DraftProblem[] =>
  texts.filter((text) => text !== false).map((text) => ({ step, text }));

const missingIn = ({ checks, title, story, task, questions }: Draft): DraftProblem[] => [
  ...problemsIn('checks', [
    questions.length === 0 &&
      !checks.some(({ kind, isOn }) => isOn && kind === 'goal') &&
      'The drill has nothing to reach. Tick a goal, or add a question.',
  ]),
  ...problemsIn('texts', [
    isBlank(title) && 'The drill has no title.',
    isBlank(story) && 'The drill has no story.',
    isBlank(task) && 'The drill has no task.',
    ...questions.map(
      (question, index) =>
        [question, ...question.answers].some(({ text }) => isBlank(text)) &&
        `Question ${index + 1} or one of its answers is empty. Fill it in, or remove it.`,
    ),
    ...questions.map(
      ({ answers, right }, index) =>
        answers.some(({ isDangerous, feedback }, i) => isDangerous && i !== right && isBlank(feedback)) &&
        `A dangerous answer to question ${index + 1} has no feedback. Say why it is dangerous.`,
    ),
  ]),
];

const STEPS_OF_FIELDS: readonly [RegExp, DraftStep][] = [
  [/^(title|story|task|hints|debrief|questions|datacenter\.name)/, 'texts'],
  [/^(repairs|datacenter\.until)/, 'repairs'],
  [/^checks/, 'checks'],
  [/^mistakes/, 'try'],
];

const ofFile = ({ field, reason, next }: ScenarioProblem): DraftProblem => ({
  step: STEPS_OF_FIELDS.find(([fields]) => fields.test(field))?.[1] ?? 'solve',
  text: `${field}: ${reason} ${next}`,
});

const ofScores = ({ solution, idle }: NonNullable<TriedDraft['scores']>): DraftProblem[] =>
  problemsIn('checks', [
    ...solution.rows.map(
      ({ points, of, text, reason }) =>
        points >= 0 &&
        points < of &&
        `Your solution misses points for "${text}". ${reason} Change the figure, or untick the check.`,
    ),
    idle.passed &&
      `Doing nothing scores ${idle.score}, and ${PASSING_SCORE} points pass. Give more points to goals that need an action.`,
  ]);

const ofDangers = ({ mistakes }: DrillVerdict): DraftProblem[] =>
  problemsIn(
    'try',
    mistakes.map(
      ({ title, dangerous }) =>
        dangerous === true &&
        `Your solution makes the dangerous mistake "${title}". Change when it is shown.`,
    ),
  );

const ofMistakes = ({ mistakes }: Drill, verdicts: NonNullable<TriedDraft['scores']>['mistakes']) =>
  problemsIn(
    'try',
    verdicts.map(({ score, mistakes: [first] }, index) => {
      const name = `Mistake ${index + 1}`;
      if (score === FULL_SCORE) return `${name} costs no points. Tick a check that it breaks, or remove it.`;
      const isOwn = first?.title === mistakes[index].title;
      return !isOwn && `${name} does not get its own feedback first. Change when it is shown, or remove it.`;
    }),
  );

/**
 * Fills in placeholder texts. A mistake is played before its texts are written, and their absence must not hide its
 * score.
 */
const withStandIns = (draft: RecordedDraft): RecordedDraft => ({
  ...draft,
  mistakes: draft.mistakes.map((one) => ({
    ...one,
    title: isBlank(one.title) ? one.id : one.title,
    feedback: isBlank(one.feedback) ? one.id : one.feedback,
  })),
});

/**
 * "Heal everything" also heals faults that end with another one. Their repairs are left out, since they would cost the
 * solution points.
 */
const fileOf = (draft: RecordedDraft): object => {
  const file = composeDrill(draft);
  const read = readDrill(file);
  if (!read.ok) return file;
  const useless = [...playSolution(read.drill, 0).run.repaired].flatMap(([index, helped]) =>
    helped ? [] : index,
  );
  return composeDrill(draft, useless);
};

export const tryDraft = (draft: RecordedDraft): TriedDraft => {
  const missing = missingIn(draft);
  if (missing.length > 0) return { problems: missing, scores: null, file: null };
  const file = fileOf(withStandIns(draft));
  const read = readDrill(file);
  if (!read.ok) return { problems: read.problems.map(ofFile), scores: null, file: null };
  const { trials, examples } = proveDrill(read.drill);
  const [{ solution, idle, careless }] = trials;
  const scores = { solution, idle, careless, mistakes: examples.map(({ verdict }) => verdict) };
  const unwritten = draft.mistakes.map(
    ({ title, feedback }, index) =>
      (isBlank(title) || isBlank(feedback)) && `Mistake ${index + 1} needs a title and feedback.`,
  );
  const problems = [
    ...ofScores(scores),
    ...ofDangers(solution),
    ...problemsIn('try', unwritten),
    ...ofMistakes(read.drill, scores.mistakes),
  ];
  return { problems, scores, file: problems.length === 0 ? file : null };
};
