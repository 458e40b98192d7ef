import { isActionEvent } from '../../simulation/domain/film/film.ts';
import {
  FIGURES_COMMAND,
  TARGETS_COMMAND,
  PROPOSAL_COMMAND,
} from '../../simulation/domain/business-figures/figure-commands.ts';
import type { DatacenterState } from '../store/datacenter-store.ts';

/**
 * Whether nothing has been done in a datacenter. Cost figures and targets do not count, because they change nothing that
 * runs. A hidden or incomplete history counts as touched.
 */
export const isUntouched = ({ tables, events, isRedacted }: DatacenterState): boolean =>
  !isRedacted &&
  tables.jobs.size === 0 &&
  (events[0]?.id ?? 1) === 1 &&
  events
    .filter(isActionEvent)
    .every(({ data }) =>
      [FIGURES_COMMAND, TARGETS_COMMAND, PROPOSAL_COMMAND].some((it) => it === data?.command),
    );
