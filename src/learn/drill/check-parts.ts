/** Checks the parts that a drill file has in several places: criteria, moves, answers and claims. */
import { ACTION_NAMES } from '../../simulation/domain/actions.ts';
import { forbiddenBy, type LockedArea, type DrillRepair } from '../../simulation/domain/exercise/drill.ts';
import { openRepairIn } from '../../simulation/domain/exercise/repairs.ts';
import type { Inquiry } from '../../simulation/domain/exercise/evidence.ts';
import { checkCondition } from '../../simulation/scenario/checks/check-conditions.ts';
import { checkKnown } from '../../simulation/scenario/checks/check-names.ts';
import { checkAction, checkInTime } from '../../simulation/scenario/checks/check-actions.ts';
import type { ReportProblem } from '../../simulation/scenario/checks/check.ts';
import type { KnownNames } from '../../simulation/scenario/checks/created-names.ts';
import { formatFileDuration } from '../../simulation/scenario/schema/duration.ts';
import type { FieldPath } from '../../simulation/scenario/problems.ts';
import type { ParsedDrillFile } from './schema.ts';

export type DrillCheckContext = { file: ParsedDrillFile; names: KnownNames; report: ReportProblem };
export type Variant = ParsedDrillFile['variants'][number];
export type Mistake = ParsedDrillFile['mistakes'][number];

const checkTime = (
  at: number,
  path: FieldPath,
  { file: { takeover, datacenter }, report }: DrillCheckContext,
): void => {
  if (at < takeover || at > datacenter.until)
    report(
      path,
      `The time is ${formatFileDuration(at)}, but the learner acts from ${formatFileDuration(takeover)} to ${formatFileDuration(datacenter.until)}.`,
      'Choose a time in between.',
    );
};

const checkObtained = (fields: readonly string[], path: FieldPath, context: DrillCheckContext): void => {
  for (const field of fields.filter((one) => one !== 'obtained' && one !== 'times'))
    context.report([...path, field], '"obtained" has only the field "times".', 'Remove it.');
};

export const checkCriterion = (
  { when, conditions }: Pick<Mistake, 'when' | 'conditions'>,
  path: FieldPath,
  context: DrillCheckContext,
): void => {
  const { names, report } = context;
  if (typeof when === 'number') checkTime(when, [...path, 'when'], context);
  conditions.forEach(({ with: values, inService, obtained, ...condition }, i) => {
    const here = [...path, 'conditions', i];
    if (obtained) return checkObtained(Object.keys(conditions[i]), here, context);
    const { fact, used, steps, refused } = condition;
    checkCondition(condition, here, names, report);
    if (values && !used) report([...here, 'with'], 'Only "used" has this field.', 'Remove it.');
    if (inService !== undefined && !condition.host)
      report([...here, 'inService'], 'Only a host has this field.', 'Remove it.');
    if (refused && !ACTION_NAMES.some((name) => name === refused))
      report([...here, 'refused'], 'A drill counts refusals by their action.', 'Use the name of an action.');
    if ((fact ?? used ?? steps ?? refused ?? inService) === undefined && Object.keys(condition).length === 1)
      report(
        here,
        'The condition names no value, so it is always true.',
        'Add a value, such as "available": true.',
      );
  });
};

const HIDE_IT = 'Remove this action, or move it to "orders".';
const NO_MOVE: Record<LockedArea, [reason: string, next: string]> = {
  faults: ['A learner cannot inject or heal faults.', 'Offer a repair, and request it with "repair".'],
  services: ['A learner cannot change services.', HIDE_IT],
  customers: ['A learner cannot change the number of customers.', HIDE_IT],
  stores: ['A learner cannot change backup stores.', HIDE_IT],
};

const checkInquiry = ({ evidence, of }: Inquiry, path: FieldPath, context: DrillCheckContext): void => {
  const { file, names, report } = context;
  if (evidence === 'call' && !file.seat)
    report(path, 'The drill has no other side to call.', 'Say in "seat" where the learner sits.');
  if (evidence === 'call' && of !== undefined) report([...path, 'of'], 'A call has no object.', 'Remove it.');
  if (evidence === 'call' || (evidence === 'ping' && names.of('vm').has(of ?? ''))) return;
  checkKnown(of ?? '', names.of('host'), 'host', [...path, 'of'], report);
};

const checkRequest = (
  request: string,
  path: FieldPath,
  { file: { repairs }, names, report }: DrillCheckContext,
): void => {
  const open = openRepairIn(repairs as Pick<DrillRepair, 'id' | 'of'>[], request);
  const ids = repairs.map(({ id, of }) => (of ? `${id}:NAME` : id));
  if (open) checkKnown(open.name, names.of(open.of), open.of, path, report);
  else checkKnown(request, new Map(ids.map((id) => [id, id])), 'repair', path, report);
};

export const checkMoves = (moves: Variant['solution'], path: FieldPath, context: DrillCheckContext): void => {
  const { names, report } = context;
  moves.forEach((move, i) => {
    checkTime(move.at, [...path, i, 'at'], context);
    const fixed = 'do' in move && forbiddenBy(move.do);
    if ('evidence' in move) checkInquiry(move, [...path, i], context);
    else if (!('do' in move)) checkRequest(move.repair, [...path, i, 'repair'], context);
    else if (fixed) report([...path, i, 'do'], ...NO_MOVE[fixed]);
    else checkAction(move, [...path, i], names, report);
  });
};

export const checkAnswers = (
  answers: readonly number[],
  path: FieldPath,
  { file: { questions }, report }: DrillCheckContext,
): void => {
  if (answers.length !== questions.length || answers.some((one, i) => one >= questions[i].answers.length))
    report(
      path,
      'The answers do not fit the questions.',
      'For each question, give the position of one of its answers, counted from 0.',
    );
};

export const checkClaims = (
  claims: Variant['expect'],
  path: FieldPath,
  { file, names, report }: DrillCheckContext,
): void =>
  claims.forEach((claim, i) => {
    checkInTime(claim.at ?? 0, file.datacenter.until, [...path, 'expect', i], report);
    checkCondition(claim, [...path, 'expect', i], names, report);
  });
