import { expect, it } from 'vitest';
import { productDatacenter } from '../../../../testing/datacenters/product-datacenters.ts';
import { createEngine } from '../../engine.ts';
import { openDesign } from './open-design.ts';

it.each([
  ['windows-2022', 12],
  ['windows-10', 0],
  ['windows-11', 0],
] as const)('given twelve guests with %s, then %i need a license of Windows Server', (guest, count) => {
  const sample = productDatacenter('three-nodes');
  const { world } = createEngine({ ...sample, vms: sample.vms.map((vm) => ({ ...vm, guest })) });
  expect(openDesign(world).workloads.filter(({ isWindows }) => isWindows)).toHaveLength(count);
});
