import type { ApiLab } from '../../../mocks/testing/api-lab.ts';
import { ROUTES } from '../../api/client/routes.ts';
import type { DatacenterLink } from '../connection/connection.ts';

/** Creates a link to a real worker with a paused clock, which advances a second at a time while a command waits. */
export const createWorkerLink = ({ apiFetch, advance }: ApiLab): DatacenterLink & { jumped: () => void } => {
  let jumps = 0;
  return {
    apiFetch,
    routes: () => ROUTES,
    pass: () => advance(1_000),
    jumps: () => jumps,
    realMs: () => 0,
    jumped: () => void (jumps += 1),
  };
};
