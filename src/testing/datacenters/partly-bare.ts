import { readFileSync } from 'node:fs';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import { scenarioIn } from '../random-runs/case-file.ts';

/** The sample of bare hosts, with HVNODE01 set up because random actions need a virtual machine. */
export const partlyBare = (): Scenario => {
  const file = JSON.parse(readFileSync('public/datacenters/bare-hosts.json', 'utf8')) as { arrays: object[] };
  return scenarioIn({
    ...file,
    arrays: [{ ...file.arrays[0], luns: ['Own', 'Blank'].map((name) => ({ name, sizeMB: 204_800 })) }],
    vms: [{ name: 'VM1', guest: 'windows-2025', ramMB: 4_096, luns: ['Own'], on: 'HVNODE01' }],
    orders: [],
  });
};
