/** Asks the worker of Compare for the changes to offer, and for the chosen comparison. */
import { useQueryClient } from '@tanstack/react-query';
import { useEffect } from 'react';
import { useClient } from '../../api-hooks/client.tsx';
import { fetchHistory } from '../../api-hooks/history.ts';
import type { ChangeKind } from '../../../simulation/domain/replay/changes.ts';
import type { CompareRequest } from '../../../simulation/domain/replay/comparison.ts';
import type { SimMs } from '../../../simulation/domain/units.ts';
import { openPlayer } from '../../store/compare/comparison-player.ts';
import { useWhatIf, type StartWhatIf } from '../../store/compare/use-what-if.ts';
import { useOpeningState } from '../../store/hooks.tsx';
import { changesAgainst, changesToTry, distinctChanges } from '../../view-models/advice/changes-to-try.ts';
import { changeOf, type ComparisonChoice } from './choices.tsx';

const KEY = 'comparedHistory';

/**
 * Fetches each history once and caches it. The simulation may keep running, and all choices should be compared over the
 * same period.
 */
const useHistories = () => {
  const { apiFetch } = useClient();
  const queries = useQueryClient();
  useEffect(() => () => queries.removeQueries({ queryKey: [KEY] }), [queries]);
  return (branch: string) =>
    queries.fetchQuery({
      queryKey: [KEY, branch],
      queryFn: () => fetchHistory(apiFetch, branch),
      staleTime: Infinity,
      gcTime: Infinity,
    });
};

type Period = Pick<ComparisonChoice, 'left' | 'extraMs'>;

const untilOf = ({ extraMs }: Period, request: CompareRequest, end: SimMs): SimMs =>
  extraMs === null ? (request.until ?? end) : end + extraMs;

/** The changes that fill up the offers when the cause of an outage suggests fewer than three. */
const GENERAL: ChangeKind[] = [
  'oneMoreNode',
  'newestVersion',
  'serverCore',
  'secondPath',
  'moreMemory',
  'moreEsxMemory',
  'fasterStorage',
];

/** Finds the changes that *Why?* would try for the worst outage, and plays them in a worker of their own. */
export const useOfferedChanges = (start: StartWhatIf, { left, extraMs }: Period, request: CompareRequest) => {
  const historyOf = useHistories();
  const { tables } = useOpeningState();
  return useWhatIf(start, `${left} ${extraMs}`, async (whatIf, onProgress) => {
    const history = await historyOf(left);
    const until = untilOf({ left, extraMs }, request, history.at);
    const worst = await whatIf.ask('worstOutage', { history, until });
    const vm = worst && [...tables.vms.values()].find(({ name }) => name === worst.examined.vm);
    const isOpen = vm && worst.examined.to === null;
    const reasons = isOpen ? await whatIf.ask('reasons', { history, examined: worst.examined }) : [];
    const changes = distinctChanges([
      ...(vm ? [...changesAgainst(reasons, vm, tables), ...changesToTry(worst.story, vm, tables)] : []),
      ...GENERAL.map((kind) => changeOf(kind, tables)),
    ]);
    return whatIf.ask('offers', { history, until, changes }, onProgress).finally(whatIf.close);
  });
};

/** Its value is null while there is nothing to compare with. */
export const useComparison = (start: StartWhatIf, choice: ComparisonChoice, request: CompareRequest) => {
  const historyOf = useHistories();
  return useWhatIf(start, JSON.stringify(choice), async (whatIf, onProgress) => {
    if (choice.right === null) return null;
    const left = await historyOf(choice.left);
    const right = typeof choice.right === 'string' ? await historyOf(choice.right) : choice.right;
    const until = untilOf(choice, request, Math.max(left.at, 'at' in right ? right.at : 0));
    const comparison = await whatIf.ask('compare', { left, right, until }, onProgress);
    if ('reason' in comparison) return comparison;
    const at = Math.min(until, request.from ?? comparison.widestGapAt);
    return { comparison, player: await openPlayer(whatIf, { at, until }) };
  });
};
