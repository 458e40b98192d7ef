/** What a learner did, in words and in the order of time. */
import { actionOf, hasJob, jobLabel } from '../../domain/actions.ts';
import { MODEL_NAMES } from '../../domain/clusters/quorum.ts';
import type { TakenStep, Verdict } from '../../domain/learn/attempt.ts';
import type { Drill } from '../../domain/learn/drill.ts';
import { inquiryText } from '../../domain/learn/evidence.ts';
import type { ScenarioOrder } from '../../domain/scenario.ts';
import { orderIn } from '../../scenario/to-file.ts';
import { deedsOf, type Played } from './play.ts';

/** Returns "drive letter" for `driveLetter`, and "ram MB" for `ramMB`. */
const spelled = (name: string): string =>
  name.replaceAll(
    /(?<=[a-z])[A-Z]+/g,
    (letters) => ` ${letters.length > 1 ? letters : letters.toLowerCase()}`,
  );

const valueText = (value: unknown): string => {
  if (typeof value === 'boolean') return value ? 'yes' : 'no';
  if (Array.isArray(value)) return value.map(valueText).join(', ') || 'none';
  return typeof value === 'object' && value !== null ? fieldsText(value) : String(value);
};

const fieldsText = (fields: object): string =>
  Object.entries(fields)
    .filter(([, value]) => value !== null && value !== undefined)
    .map(([name, value]) => `${spelled(name)} ${valueText(value)}`)
    .join('; ');

/** The text is that of the action's event in the log. */
const wordsOf = (order: ScenarioOrder): Pick<TakenStep, 'text' | 'details'> => {
  const { at: _, do: __, [actionOf(order.do).on ?? 'name']: subject, ...fields } = orderIn(order);
  const label = hasJob(order.do)
    ? jobLabel(order.do)
    : spelled(order.do).replace(/^./, (it) => it.toUpperCase());
  const quorum = order.do === 'changeQuorum' || order.do === 'createCluster' ? order.model : undefined;
  const details = fieldsText({ ...fields, ...(quorum && { model: MODEL_NAMES[quorum] }) });
  return {
    text: subject === undefined ? label : `${label}: ${valueText(subject)}`,
    ...(details && { details }),
  };
};

/** `repairs` are those of the attempt's verdict. */
export const stepsTaken = (
  drill: Drill,
  { attempt, run }: Played,
  repairs: Verdict['repairs'],
): TakenStep[] => {
  const requests = deedsOf(drill, attempt).repairs.map(({ at }, place): TakenStep => ({
    at,
    kind: 'repair',
    ...repairs[place],
  }));
  const evidence = deedsOf(drill, attempt).evidence.map((inquiry, place): TakenStep => {
    const details = run.answers.get(place)?.text;
    return {
      at: inquiry.at,
      kind: 'evidence',
      text: inquiryText(inquiry, drill.seat?.other),
      ...(details && { details }),
    };
  });
  const actions = [...run.tally.orders.values()]
    .filter(({ order }) => order.do !== 'healFault')
    .map(({ order, refused }): TakenStep => ({
      at: order.at,
      kind: 'action',
      ...wordsOf(order),
      ...(refused !== null && { outcome: 'refused' }),
    }));
  return [...evidence, ...requests, ...actions].toSorted((a, b) => a.at - b.at);
};
