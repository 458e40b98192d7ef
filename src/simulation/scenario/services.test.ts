import { describe, expect, it } from 'vitest';
import { MINUTE } from '../domain/units.ts';
import { PRODUCT_DATACENTERS } from '../../testing/datacenters/product-datacenters.ts';
import { parseScenario } from './parse.ts';
import { toFile } from './to-file.ts';

const read = (more: object) => parseScenario({ ...toFile(PRODUCT_DATACENTERS[0]), ...more });
const service = (name: string, more: object = {}) => ({ name, vms: ['VM-SQL01'], ...more });

describe('services in a datacenter file', () => {
  it('given services and actions on them, when the file is saved and opened, then they are the same', () => {
    const needs = [{ service: 'A', holds: '20m' }];
    const first = read({
      services: [service('A'), service('B', { needs })],
      orders: [{ at: '1s', do: 'addService', ...service('C', { needs }) }],
      expect: [{ service: 'C', state: 'Degraded' }],
    });
    if (!first.ok) throw new Error(JSON.stringify(first.problems));
    expect(first.scenario.services![1].needs).toEqual([
      { service: 'A', holdsMs: 20 * MINUTE, recoversMs: 0 },
    ]);
    expect(parseScenario(toFile(first.scenario))).toEqual(first);
  });
});
