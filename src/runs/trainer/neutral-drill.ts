/** A drill, and the result of an attempt at it, with neutral names. */
import type { Criterion, Drill, Move } from '../../domain/learn/drill.ts';
import { DRILL_FORMAT, FIRST_DRILL_FORMAT } from '../../domain/learn/drill.ts';
import type { Result } from '../../domain/learn/result.ts';
import type { Scenario } from '../../domain/scenario.ts';
import { renamer, type Rename, type Replacement } from '../../format/renamer.ts';
import { formatDuration } from '../../scenario/duration.ts';
import { parseScenario } from '../../scenario/parse.ts';
import { expectationIn, orderIn, toFile, withTimes } from '../../scenario/to-file.ts';
import { DOWNTIME_OF, IN_BRACES, MACHINES_ON } from '../drill/figure-names.ts';
import { nightFile } from '../drill/on-call/night.ts';
import { readDrill } from '../drill/read.ts';
import { renamedDesign } from '../files/neutral/renamed-design.ts';
import { nightNumber } from './result-file.ts';

type Design = ReturnType<typeof renamedDesign>;

const drillOf = (file: unknown): Drill => {
  const read = readDrill(file);
  if (read.ok) return read.drill;
  throw new Error(`${read.problems[0].field}: ${read.problems[0].reason}`);
};

const drawn = (scenario: Scenario, title: string): object | null => {
  const number = nightNumber(title);
  const night = number === null ? null : nightFile(scenario, number);
  return night?.ok ? night.file : null;
};

/** The names in the texts of a drill. A figure such as {downtime of NAME} needs the neutral name even for a usual word. */
const proseRenamer = ({ table }: Design, title: string): Rename => {
  const { names, others } = table();
  // A trainer's datacenter is named after the drill.
  const rename = renamer([...names, ...others.filter(({ before }) => before !== title)]);
  const figure = (whole: string, inner: string) => {
    const start = inner.startsWith(MACHINES_ON) ? MACHINES_ON : DOWNTIME_OF;
    const named = names.find(({ before }) => inner === start + before);
    return named ? `{${start}${named.after}}` : whole;
  };
  return (text) =>
    text
      .split(/(\{[^{}]*\})/)
      .map((part, i) => (i % 2 === 0 ? rename(part) : part.replace(IN_BRACES, figure)))
      .join('');
};

/** Writes the file field by field, so that a field that is added later and forgotten is missing instead of real. */
const rewritten = (drill: Drill, design: Design): object => {
  const { replaced } = design;
  // Actions give names of their own, such as that of a checkpoint, and the texts may mention them.
  const moves = [
    ...drill.variants.flatMap((it) => [
      ...it.hidden,
      ...it.solution,
      ...(it.alternatives ?? []).flatMap((one) => one.solution),
    ]),
    ...drill.mistakes.flatMap((it) => it.example?.moves ?? []),
  ];
  replaced(moves.filter((move) => 'do' in move));
  const prose = proseRenamer(design, drill.title);
  const moveIn = (move: Move) =>
    'do' in move ? orderIn(replaced(move)) : { at: formatDuration(move.at), repair: prose(move.repair) };
  const criterionIn = ({ when, conditions }: Criterion) => ({
    when: typeof when === 'number' ? formatDuration(when) : when,
    conditions: replaced(conditions).map(withTimes),
  });
  const title = prose(drill.title);
  return {
    format: drill.format ? DRILL_FORMAT : FIRST_DRILL_FORMAT,
    title,
    level: drill.level,
    takes: prose(drill.takes),
    story: prose(drill.story),
    task: prose(drill.task),
    takeover: formatDuration(drill.takeoverMs),
    questions: drill.questions.map(({ text, points, answers }) => ({
      text: prose(text),
      points,
      answers: answers.map((answer) => ({
        text: prose(answer.text),
        feedback: prose(answer.feedback),
        ...(answer.dangerousIn && { dangerous: answer.dangerousIn }),
      })),
    })),
    checks: drill.checks.map(({ kind, points, text, quiet, ...criterion }) => ({
      kind,
      points,
      text: prose(text),
      quiet,
      ...criterionIn(criterion),
    })),
    repairs: drill.repairs.map(({ id, text, takes, heals }) => ({
      id: prose(id),
      text: prose(text),
      takes: formatDuration(takes),
      heals: replaced(heals),
    })),
    hints: drill.hints.map(prose),
    mistakes: drill.mistakes.map(({ variants, example, ...mistake }) => ({
      title: prose(mistake.title),
      feedback: prose(mistake.feedback),
      ...criterionIn(mistake),
      ...(variants && { variants }),
      ...(mistake.dangerous && { dangerous: true }),
      ...(example && {
        example: {
          variant: example.variant,
          moves: example.moves.map(moveIn),
          ...(example.answers && { answers: example.answers }),
          expect: replaced(example.expect).map(expectationIn),
        },
      }),
    })),
    variants: drill.variants.map((variant) => ({
      name: prose(variant.name),
      hidden: variant.hidden.map(moveIn),
      answers: variant.answers,
      solution: variant.solution.map(moveIn),
      steps: variant.steps.map(prose),
      expect: replaced(variant.expect).map(expectationIn),
      ...(variant.alternatives && {
        alternatives: variant.alternatives.map(({ solution, steps }) => ({
          solution: solution.map(moveIn),
          steps: steps.map(prose),
        })),
      }),
    })),
    debrief: prose(drill.debrief),
    datacenter: toFile({ ...design.scenario, name: title }),
  };
};

/** A night is drawn again in the neutral datacenter, because that is how a trainer's browser checks its results. */
const renamedDrill = (original: unknown) => {
  const drill = drillOf(original);
  const design = renamedDesign(drill.scenario);
  const again = drawn(drill.scenario, drill.title);
  const isNight = again !== null && drillOf(again).identity === drill.identity;
  const file = (isNight && drawn(design.scenario, drill.title)) || rewritten(drill, design);
  return { file, design, before: drill, after: drillOf(file) };
};

/** The same drill always gives the same file, so that results of the copy can be checked with the original alone. */
export const neutralDrill = (original: unknown): { file: object; names: Replacement[] } => {
  const { file, design } = renamedDrill(original);
  return { file, names: design.table().names };
};

/** Returns the result as an attempt at the neutral drill. `file` is its drill, which a night does not need. */
export const neutralResult = (result: Result, file: unknown): { result: Result; names: Replacement[] } => {
  const read = parseScenario(result.drill.datacenter);
  const original = file ?? (read.ok ? drawn(read.scenario, result.drill.title) : null);
  if (original === null) throw new Error('The drill is not listed in Learn. Open its file or link first.');
  const { design, before, after } = renamedDrill(original);
  const { attempt, drill } = result;
  const repairs = attempt.repairs.map(({ at, repair }) => ({
    at,
    // The repairs of a night are numbered, but sorted by their texts.
    repair: after.repairs.some(({ id }) => id === repair)
      ? repair
      : after.repairs[before.repairs.findIndex(({ id }) => id === repair)].id,
  }));
  return {
    result: {
      ...result,
      drill: {
        identity: after.identity,
        title: after.title,
        ...(drill.datacenter && { datacenter: toFile({ ...after.scenario, orders: [] }) }),
      },
      attempt: { ...attempt, actions: attempt.actions.map(design.renamedAction), repairs },
    },
    names: design.table().names,
  };
};
