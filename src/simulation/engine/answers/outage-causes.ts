/** Names the causes of several outages in one text. */
import { formatQuantity } from '../../../lib/format/format.ts';
import { outageCause, plannedCause } from '../../domain/outages/outage-cause.ts';
import { mapInSlices, type Sliced } from '../../../lib/slices.ts';
import { isOfMachine, type AnyOutage, type MemberOutage } from '../business/downtime.ts';
import { nameIn } from '../checks/names.ts';
import { chainOf } from '../kernel/history.ts';
import type { World } from '../kernel/world.ts';
import { explanationIn } from './outage-list.ts';
import { originsIn } from './outage-origin.ts';

const CAUSES_NAMED = 4;

export const rootEventOf = (
  history: World['history'],
  { reasons, because }: Pick<AnyOutage, 'reasons' | 'because'>,
): number => reasons?.[0] ?? chainOf(history, because)[0]?.id ?? 0;

/** Returns the first outage of each fault or action. That of a machine is preferred, because it knows its cluster. */
const firstOfEach = ({ history }: World, outages: readonly MemberOutage[]): MemberOutage[] => {
  const byRoot = new Map<number, MemberOutage>();
  for (const outage of outages.toSorted(
    (a, b) => Number(isOfMachine(b)) - Number(isOfMachine(a)) || a.because - b.because,
  )) {
    const root = rootEventOf(history, outage);
    if (!byRoot.has(root)) byRoot.set(root, outage);
  }
  return [...byRoot.values()];
};

/** Returns a function that describes the causes of some outages, which are all planned or all unplanned. */
export const causesIn = (world: World) => {
  const [nameOf, explain, originOf] = [nameIn(world), explanationIn(world), originsIn(world)];
  return function* (outages: readonly MemberOutage[]): Sliced<string> {
    const firsts = yield* mapInSlices(firstOfEach(world, outages), (it) =>
      isOfMachine(it)
        ? explain(it)
        : { chain: chainOf(world.history, it.because), planned: it.planned, circumstances: [] },
    );
    const named = new Set(firsts.flatMap(({ chain }) => chain));
    const origins = new Map(
      (yield* mapInSlices(outages.filter(isOfMachine), originOf)).map((chain) => [chain[0], chain]),
    );
    const actions = [...origins].flatMap(([root, chain]) =>
      root && !named.has(root) ? { chain, planned: true, circumstances: [] } : [],
    );
    const inOrder = [...firsts, ...actions].sort((a, b) => (a.chain[0]?.id ?? 0) - (b.chain[0]?.id ?? 0));
    // An action that is listed among failures needs a whole sentence.
    const descriptions = (yield* mapInSlices(inOrder, (it) =>
      it.planned && !outages[0].planned
        ? plannedCause(it.chain, nameOf)
        : (outageCause(it.chain, it, nameOf) ?? []),
    )).flat();
    const causes = [...new Set(descriptions.map(({ sentence }) => sentence))];
    const more = causes.length - CAUSES_NAMED;
    const quorum = descriptions.findLast(({ sequel }) => sequel !== '')?.sequel.replace(/\.$/, '');
    return [
      ...causes.slice(0, CAUSES_NAMED),
      ...(more > 0 ? [`Not listed: ${formatQuantity(more, 'later cause')}`] : []),
      ...(quorum ? [causes.length > 1 ? 'The cluster also lost quorum' : quorum] : []),
    ].join('. ');
  };
};
