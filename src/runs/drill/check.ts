/** Finds the mistakes of a drill file that show without playing it. */
import { FAULT_CATALOGUE } from '../../domain/faults.ts';
import { FULL_SCORE, isForbidden } from '../../domain/learn/drill.ts';
import { shown } from '../../domain/shown.ts';
import { DAY } from '../../domain/units.ts';
import { checkCondition } from '../../scenario/check-conditions.ts';
import { known, unique } from '../../scenario/check-names.ts';
import { checkOrder, inTime } from '../../scenario/check-orders.ts';
import { indexOf, type Tell } from '../../scenario/check.ts';
import { namesIn, type Names } from '../../scenario/created-names.ts';
import { formatDuration } from '../../scenario/duration.ts';
import { ORDERS } from '../../scenario/order-schema.ts';
import { fieldOf, type Path, type ScenarioProblem } from '../../scenario/problems.ts';
import { DOWNTIME_OF, FIGURES, IN_BRACES } from './figure-names.ts';
import type { ReadFile } from './schema.ts';

type Context = { file: ReadFile; names: Names; tell: Tell };
type Variant = ReadFile['variants'][number];
type Mistake = ReadFile['mistakes'][number];

const MOST_DAYS = 7;

const checkFrame = ({ file: { datacenter, takeover, checks, questions }, tell }: Context): void => {
  const { until, randomFaults, expect } = datacenter;
  if (until > MOST_DAYS * DAY)
    tell(['datacenter', 'until'], `A drill can last ${MOST_DAYS} days at most.`, 'Choose an earlier end.');
  if (takeover >= until)
    tell(
      ['takeover'],
      `The drill ends at ${formatDuration(until)}.`,
      'Choose an earlier time, or increase "until".',
    );
  if (randomFaults.length > 0)
    tell(
      ['datacenter', 'randomFaults'],
      'A drill has no random faults.',
      'Add the faults to "orders", or to a variant.',
    );
  if (expect.length > 0)
    tell(
      ['datacenter', 'expect'],
      'In a drill, expectations belong to a solution.',
      'Move them to a variant.',
    );
  const total = [...checks, ...questions].reduce((sum, { points }) => sum + points, 0);
  if (total !== FULL_SCORE)
    tell(
      ['checks'],
      `The points of checks and questions add up to ${total}.`,
      `Make them add up to ${FULL_SCORE}.`,
    );
  if (questions.length === 0 && checks.every(({ kind }) => kind === 'limit'))
    tell(['checks'], 'The drill has nothing to reach.', 'Add a goal or a question.');
};

const checkTime = (at: number, path: Path, { file: { takeover, datacenter }, tell }: Context): void => {
  if (at < takeover || at > datacenter.until)
    tell(
      path,
      `The time is ${formatDuration(at)}, but the learner acts from ${formatDuration(takeover)} to ${formatDuration(datacenter.until)}.`,
      'Choose a time in between.',
    );
};

const checkCriterion = (
  { when, conditions }: Pick<Mistake, 'when' | 'conditions'>,
  path: Path,
  context: Context,
): void => {
  const { names, tell } = context;
  if (typeof when === 'number') checkTime(when, [...path, 'when'], context);
  conditions.forEach(({ with: values, inService, ...condition }, i) => {
    const here = [...path, 'conditions', i];
    const { fact, used, steps, refused } = condition;
    checkCondition(condition, here, names, tell);
    if (values && !used) tell([...here, 'with'], 'Only "used" has this field.', 'Remove it.');
    if (inService !== undefined && !condition.host)
      tell([...here, 'inService'], 'Only a host has this field.', 'Remove it.');
    if (refused && !ORDERS.some((name) => name === refused))
      tell([...here, 'refused'], 'A drill counts refusals by their action.', 'Use the name of an action.');
    if ((fact ?? used ?? steps ?? refused ?? inService) === undefined && Object.keys(condition).length === 1)
      tell(
        here,
        'The condition names no value, so it is always true.',
        'Add a value, such as "available": true.',
      );
  });
};

const checkMoves = (moves: Variant['solution'], path: Path, context: Context): void => {
  const { file, names, tell } = context;
  const repairs = new Map(file.repairs.map(({ id }) => [id, id]));
  moves.forEach((move, i) => {
    checkTime(move.at, [...path, i, 'at'], context);
    if (!('do' in move)) known(move.repair, repairs, 'repair', [...path, i, 'repair'], tell);
    else if (isForbidden(move.do))
      tell(
        [...path, i, 'do'],
        'A learner cannot inject or heal faults.',
        'Offer a repair, and request it with "repair".',
      );
    else checkOrder(move, [...path, i], names, tell);
  });
};

const checkAnswers = (
  answers: readonly number[],
  path: Path,
  { file: { questions }, tell }: Context,
): void => {
  if (answers.length !== questions.length || answers.some((one, i) => one >= questions[i].answers.length))
    tell(
      path,
      'The answers do not fit the questions.',
      'For each question, give the position of one of its answers, counted from 0.',
    );
};

const checkClaims = (claims: Variant['expect'], path: Path, { file, names, tell }: Context): void =>
  claims.forEach((claim, i) => {
    inTime(claim.at ?? 0, file.datacenter.until, [...path, 'expect', i], tell);
    checkCondition(claim, [...path, 'expect', i], names, tell);
  });

const checkVariant = ({ hidden, answers, solution, expect }: Variant, path: Path, context: Context): void => {
  const { file, names, tell } = context;
  hidden.forEach((order, i) => {
    inTime(order.at, file.datacenter.until, [...path, 'hidden', i], tell);
    checkOrder(order, [...path, 'hidden', i], names, tell);
  });
  checkAnswers(answers, [...path, 'answers'], context);
  checkMoves(solution, [...path, 'solution'], context);
  checkClaims(expect, path, context);
};

const checkFigures = (feedback: string, path: Path, { names, tell }: Context): void => {
  for (const [, figure] of feedback.matchAll(IN_BRACES)) {
    const of = figure.startsWith(DOWNTIME_OF) ? figure.slice(DOWNTIME_OF.length) : null;
    if (of !== null && !names.of('guestCluster').has(of))
      known(of, names.of('vm'), 'virtual machine', path, tell);
    if (of === null && !FIGURES.some((name) => name === figure))
      tell(
        path,
        `There is no figure ${shown(figure)}.`,
        `Use one of: ${FIGURES.join(', ')}, ${DOWNTIME_OF}NAME.`,
      );
  }
};

const checkMistake = (mistake: Mistake, path: Path, context: Context): void => {
  const { feedback, variants = [], example } = mistake;
  const count = context.file.variants.length;
  checkCriterion(mistake, path, context);
  checkFigures(feedback, [...path, 'feedback'], context);
  if (Math.max(example?.variant ?? 0, ...variants) >= count)
    context.tell(
      path,
      'The mistake names a variant that does not exist.',
      `Count from 0. The last one is ${count - 1}.`,
    );
  if (!example) return;
  checkMoves(example.moves, [...path, 'example', 'moves'], context);
  if (example.answers) checkAnswers(example.answers, [...path, 'example', 'answers'], context);
  checkClaims(example.expect, [...path, 'example'], context);
};

const checkRepairs = ({ file: { repairs }, names, tell }: Context): void => {
  unique(
    repairs.map(({ id }, i) => ({ name: id, path: ['repairs', i, 'id'] })),
    'repair',
    tell,
  );
  repairs.forEach(({ heals }, i) => {
    const path = ['repairs', i, 'heals'];
    checkOrder({ ...heals, at: 0, do: 'healFault' }, path, names, tell);
    if (FAULT_CATALOGUE[heals.fault].heal === null)
      tell([...path, 'fault'], `The fault ${heals.fault} has no lasting effect.`, 'Remove this repair.');
  });
};

export const checkDrill = (file: ReadFile): ScenarioProblem[] => {
  const problems: ScenarioProblem[] = [];
  const tell: Tell = (path, reason, next) => problems.push({ field: fieldOf(path), reason, next });
  const orders = [
    ...file.datacenter.orders,
    ...file.variants.flatMap(({ hidden, solution }) => [...hidden, ...solution]),
    ...file.mistakes.flatMap(({ example }) => example?.moves ?? []),
  ].filter((move) => 'do' in move);
  const context = { file, names: namesIn(indexOf(file.datacenter), orders), tell };
  checkFrame(context);
  // Without time to act, every move would be reported, too.
  if (file.takeover >= file.datacenter.until) return problems;
  checkRepairs(context);
  file.checks.forEach((check, i) => checkCriterion(check, ['checks', i], context));
  file.variants.forEach((variant, i) => checkVariant(variant, ['variants', i], context));
  file.mistakes.forEach((mistake, i) => checkMistake(mistake, ['mistakes', i], context));
  return problems;
};
