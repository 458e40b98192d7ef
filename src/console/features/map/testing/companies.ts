/** For the tests of the layout: companies with sites, stores and equipment, and each of them with a fault. */
import { productDatacenter } from '../../../../testing/datacenters/product-datacenters.ts';
import { sampleSize } from '../../../../testing/sample-size.ts';
import { randomCompany } from '../../../../plan/risks/worker/table/testing/random-company.ts';
import type { Engine } from '../../../../simulation/engine/wiring/core.ts';
import type { FaultKind } from '../../../../simulation/domain/faults.ts';
import { fork } from '../../../../simulation/engine/engine.ts';
import { faultIn } from '../../../view-models/testing/faults.ts';

const CLINIC = productDatacenter('clinic');

export const COMPANIES = [
  ['the clinic', CLINIC] as const,
  ...Array.from(
    { length: sampleSize(4, 60) },
    (_, i) => [`company layout ${i}`, randomCompany(`layout ${i}`)] as const,
  ),
];

/** Returns a copy with the fault, or null if the datacenter has nothing that the fault could hit. */
export const withFault = (healthy: Engine, kind: FaultKind): Engine | null => {
  const engine = fork(healthy);
  let fault;
  try {
    fault = faultIn({ engine }, kind);
  } catch {
    return null;
  }
  return engine.order('injectFault', { fault }).ok ? engine : null;
};
