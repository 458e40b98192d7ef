import { SECOND, type SimMs } from '../../../simulation/domain/units.ts';
import { useDatacenter } from '../../../console/store/hooks.tsx';

/**
 * Returns the time left until `end`, rounded up to whole seconds. It counts from the present even while the window
 * shows the past.
 */
export const useLeftUntil = (end: SimMs): SimMs =>
  useDatacenter(({ at, past }) => Math.max(0, Math.ceil((end - (past?.now ?? at)) / SECOND)) * SECOND);
