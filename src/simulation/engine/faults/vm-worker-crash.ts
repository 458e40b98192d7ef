import { crashWorker } from '../hyperv/inside.ts';
import { checkHasProcess } from './vm-checks.ts';
import type { FaultRule } from './fault-rule.ts';

/** F-25: instantaneous; the cluster reacts at its next health check. */
export const vmWorkerCrash: FaultRule<'vmWorkerCrash'> = {
  check: (world, { vm }) => checkHasProcess(world, vm),
  inject: (ctx, { vm }, cause) => crashWorker(ctx, vm, cause),
  heal: () => {},
};
