/** Finds the errors in a drill file that can be detected without playing it. */
import { FAULT_CATALOGUE } from '../../simulation/domain/faults.ts';
import { FULL_SCORE } from '../../simulation/domain/exercise/drill.ts';
import { shown } from '../../simulation/domain/text/shown.ts';
import { DAY } from '../../simulation/domain/units.ts';
import { checkKnown, checkUnique } from '../../simulation/scenario/checks/check-names.ts';
import { checkAction, checkInTime } from '../../simulation/scenario/checks/check-actions.ts';
import { indexOf, type ReportProblem } from '../../simulation/scenario/checks/check.ts';
import { knownNamesIn } from '../../simulation/scenario/checks/created-names.ts';
import { formatFileDuration } from '../../simulation/scenario/schema/duration.ts';
import { fieldOf, type FieldPath, type ScenarioProblem } from '../../simulation/scenario/problems.ts';
import {
  checkAnswers,
  checkClaims,
  checkCriterion,
  checkMoves,
  type DrillCheckContext,
  type Mistake,
  type Variant,
} from './check-parts.ts';
import { DOWNTIME_OF, FIGURES, IN_BRACES, MACHINES_ON } from './figure-names.ts';
import type { ParsedDrillFile } from './schema.ts';
import { withPoolsAsArrays } from '../../simulation/scenario/pools.ts';

export const MAX_DAYS = { ordinary: 7, disaster: 365 };

const checkFrame = ({
  file: { datacenter, takeover, checks, questions, disaster, seat },
  report,
}: DrillCheckContext): void => {
  const { until, randomFaults, expect } = datacenter;
  const days = disaster ? MAX_DAYS.disaster : MAX_DAYS.ordinary;
  if (disaster && disaster.at > takeover)
    report(['disaster', 'at'], 'The disaster strikes after the takeover.', 'Choose an earlier time.');
  if (disaster && seat)
    report(
      ['seat'],
      'After a disaster, the console shows the whole datacenter.',
      'Remove "seat" or "disaster".',
    );
  if (until > days * DAY)
    report(['datacenter', 'until'], `A drill can last ${days} days at most.`, 'Choose an earlier end.');
  if (takeover >= until)
    report(
      ['takeover'],
      `The drill ends at ${formatFileDuration(until)}.`,
      'Choose an earlier time, or increase "until".',
    );
  if (randomFaults.length > 0)
    report(
      ['datacenter', 'randomFaults'],
      'A drill has no random faults.',
      'Add the faults to "orders", or to a variant.',
    );
  if (expect.length > 0)
    report(
      ['datacenter', 'expect'],
      'In a drill, expectations belong to a solution.',
      'Move them to a variant.',
    );
  const total = [...checks, ...questions].reduce((sum, { points }) => sum + points, 0);
  if (total !== FULL_SCORE)
    report(
      ['checks'],
      `The points of checks and questions add up to ${total}.`,
      `Make them add up to ${FULL_SCORE}.`,
    );
  if (questions.length === 0 && checks.every(({ kind }) => kind === 'limit'))
    report(['checks'], 'The drill has nothing to reach.', 'Add a goal or a question.');
};

const checkVariant = (variant: Variant, path: FieldPath, context: DrillCheckContext): void => {
  const { hidden, answers, solution, expect, alternatives = [] } = variant;
  const { file, names, report } = context;
  hidden.forEach((action, i) => {
    checkInTime(action.at, file.datacenter.until, [...path, 'hidden', i], report);
    checkAction(action, [...path, 'hidden', i], names, report);
  });
  checkAnswers(answers, [...path, 'answers'], context);
  checkMoves(solution, [...path, 'solution'], context);
  checkClaims(expect, path, context);
  alternatives.forEach((one, i) =>
    checkMoves(one.solution, [...path, 'alternatives', i, 'solution'], context),
  );
};

const checkFigures = (feedback: string, path: FieldPath, { names, report }: DrillCheckContext): void => {
  for (const [, figure] of feedback.matchAll(IN_BRACES)) {
    if (figure.startsWith(MACHINES_ON)) {
      checkKnown(figure.slice(MACHINES_ON.length), names.of('host'), 'host', path, report);
      continue;
    }
    const of = figure.startsWith(DOWNTIME_OF) ? figure.slice(DOWNTIME_OF.length) : null;
    if (of !== null && !names.of('guestCluster').has(of))
      checkKnown(of, names.of('vm'), 'virtual machine', path, report);
    if (of === null && !FIGURES.some((name) => name === figure))
      report(
        path,
        `There is no figure ${shown(figure)}.`,
        `Use one of: ${FIGURES.join(', ')}, ${DOWNTIME_OF}NAME, ${MACHINES_ON}HOST.`,
      );
  }
};

const checkMistake = (mistake: Mistake, path: FieldPath, context: DrillCheckContext): void => {
  const { feedback, variants = [], example } = mistake;
  const count = context.file.variants.length;
  checkCriterion(mistake, path, context);
  checkFigures(feedback, [...path, 'feedback'], context);
  if (Math.max(example?.variant ?? 0, ...variants) >= count)
    context.report(
      path,
      'The mistake names a variant that does not exist.',
      `Count from 0. The last one is ${count - 1}.`,
    );
  if (!example) return;
  checkMoves(example.moves, [...path, 'example', 'moves'], context);
  if (example.answers) checkAnswers(example.answers, [...path, 'example', 'answers'], context);
  checkClaims(example.expect, [...path, 'example'], context);
};

const checkRepairs = ({ file: { repairs }, names, report }: DrillCheckContext): void => {
  checkUnique(
    repairs.map(({ id }, i) => ({ name: id, path: ['repairs', i, 'id'] })),
    'repair',
    report,
  );
  repairs.forEach(({ heals, of }, i) => {
    const path = ['repairs', i, 'heals'];
    if (!of) checkAction({ ...heals, at: 0, do: 'healFault' }, path, names, report);
    else if (!(of in FAULT_CATALOGUE[heals.fault].fields))
      report(
        ['repairs', i, 'of'],
        `The fault ${heals.fault} has no field "${of}".`,
        'Name the field of its object.',
      );
    if (FAULT_CATALOGUE[heals.fault].heal === null)
      report([...path, 'fault'], `The fault ${heals.fault} has no lasting effect.`, 'Remove this repair.');
  });
};

const checkDangerousAnswers = ({ file: { questions, variants }, report }: DrillCheckContext): void =>
  questions.forEach(({ answers }, question) =>
    answers.forEach(({ dangerous, feedback }, answer) => {
      if (!dangerous) return;
      const path = ['questions', question, 'answers', answer];
      const places = dangerous === true ? [...variants.keys()] : dangerous;
      const rightIn = places.find((index) => variants.at(index)?.answers[question] === answer);
      if (Math.max(...places) >= variants.length)
        report(
          [...path, 'dangerous'],
          'The answer names a variant that does not exist.',
          `Count from 0. The last one is ${variants.length - 1}.`,
        );
      if (rightIn !== undefined)
        report(
          [...path, 'dangerous'],
          `This is the right answer in variant ${rightIn}.`,
          'List only the variants in which it is dangerous.',
        );
      if (feedback.trim() === '')
        report([...path, 'feedback'], 'A dangerous answer has no feedback.', 'Say why it is dangerous.');
    }),
  );

const checkSeat = ({ file: { seat, variants, takeover }, names, report }: DrillCheckContext): void => {
  seat?.hosts.forEach((host, i) => checkKnown(host, names.of('host'), 'host', ['seat', 'hosts', i], report));
  variants.forEach(({ news, hidden }, i) => {
    if (news && !seat) report(['variants', i, 'news'], 'The drill has no other side to call.', 'Add "seat".');
    if (seat && !hidden.some(({ at }) => at <= takeover))
      report(
        ['variants', i, 'hidden'],
        `Nothing cuts ${seat.name} off before the takeover.`,
        'Add that fault here.',
      );
  });
};

export const checkDrill = (file: ParsedDrillFile): ScenarioProblem[] => {
  const problems: ScenarioProblem[] = [];
  const report: ReportProblem = (path, reason, next) => problems.push({ field: fieldOf(path), reason, next });
  const actions = [
    ...file.datacenter.orders,
    ...file.variants.flatMap(({ hidden, solution }) => [...hidden, ...solution]),
    ...file.variants.flatMap(({ alternatives = [] }) => alternatives.flatMap(({ solution }) => solution)),
    ...file.mistakes.flatMap(({ example }) => example?.moves ?? []),
  ].filter((move) => 'do' in move);
  const context = { file, names: knownNamesIn(indexOf(withPoolsAsArrays(file.datacenter)), actions), report };
  checkFrame(context);
  // With no time left to act, every move would be reported as an error too, so the other checks are skipped.
  if (file.takeover >= file.datacenter.until) return problems;
  checkRepairs(context);
  checkSeat(context);
  checkDangerousAnswers(context);
  file.checks.forEach((check, i) => checkCriterion(check, ['checks', i], context));
  file.variants.forEach((variant, i) => checkVariant(variant, ['variants', i], context));
  file.mistakes.forEach((mistake, i) => checkMistake(mistake, ['mistakes', i], context));
  return problems;
};
