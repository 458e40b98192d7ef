/** What this window has been waiting for longer than a second, and how far that is. */
import { createStore, useStore } from 'zustand';
import type { QueryName } from '../../../simulation/protocol/queries.ts';

type LongWork = {
  /** A fraction is null if the query cannot tell. */
  queries: Partial<Record<QueryName, number | null>>;
  /** The actions of one gesture that are being sent. Answers are not renewed meanwhile. */
  actions: { sent: number; count: number } | null;
};

export const longWork = createStore<LongWork>(() => ({ queries: {}, actions: null }));

/** Without a fraction, the query has ended. */
export const noteQueryProgress = (name: QueryName, fraction?: number | null): void =>
  longWork.setState(({ queries }) => {
    const { [name]: _, ...others } = queries;
    return {
      queries: fraction === undefined ? others : { ...others, [name]: fraction },
    };
  });

/** Counts actions that are about to be sent, or with `sent`, that are done with. */
export const noteActions = ({ sent = 0, count = 0 }): void =>
  longWork.setState(({ actions }) => {
    const next = { sent: (actions?.sent ?? 0) + sent, count: (actions?.count ?? 0) + count };
    return { actions: next.sent < next.count ? next : null };
  });

export const isSendingMany = (): boolean => (longWork.getState().actions?.count ?? 0) > 1;

export const useSentActions = () => useStore(longWork, ({ actions }) => actions);

const OF_PLANS: readonly QueryName[] = ['wayBack', 'recoveryPlan', 'diagnosis'];

/** Returns the long query that matters most, or null. */
export const useLongQuery = (): { isPlan: boolean; fraction: number | null } | null => {
  const queries = useStore(longWork, (state) => state.queries);
  const plan = OF_PLANS.find((name) => name in queries);
  const fraction = plan ? queries[plan] : Object.values(queries).at(0);
  return fraction === undefined ? null : { isPlan: plan !== undefined, fraction };
};
