import type { Drill } from '../../../simulation/domain/exercise/drill.ts';
import { productDatacenter } from '../../../testing/datacenters/product-datacenters.ts';
import { disasterFile } from '../disaster/disaster.ts';
import { drillFrom } from './drills.ts';

/** The wholesaler's destroyed array, if the large FILE and two small machines were off. */
export const drillWithMachinesOff = (): Drill => {
  const setup = productDatacenter('wholesaler');
  const vms = setup.vms.map((vm) =>
    ['FILE', 'MON', 'TEMP'].includes(vm.name) ? { ...vm, state: 'off' as const } : vm,
  );
  const services = setup.services!.filter(({ name }) => name !== 'Files');
  const made = disasterFile({ ...setup, vms, services }, { failure: 'array', subject: 'SAN' });
  return drillFrom(made.ok && made.file);
};
