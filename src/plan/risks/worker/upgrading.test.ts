/** An imported cluster can be rehearsed. */
import { expect, it } from 'vitest';
import { answer } from '../../../simulation/engine/answers/queries.ts';
import { createEngine } from '../../../simulation/engine/engine.ts';
import { collected, designOf } from './testing/inventories.ts';

const hosts = ['oak', 'elm', 'ash'];
const guests = Array.from({ length: 30 }, (_, i) => ({ name: `app${i}`, host: hosts[i % 3], size: 4 }));

it('given an import with 2019, then its rehearsal reaches 2025 in two rounds, and no virtual machine stops', async () => {
  const { scenario } = await designOf([collected({ hosts, hostSize: 128, guests })]);
  const forecast = answer(createEngine(scenario), 'upgradeForecast', {
    cluster: 'cluster:1',
    to: '2025',
    installMinutes: 60,
  });
  expect(forecast).toMatchObject({
    refusal: null,
    rounds: [
      { os: '2022', blocker: null },
      { os: '2025', blocker: null },
    ],
    machines: [],
  });
});

it('given an import in mixed mode, then its cluster has the older version', async () => {
  const nodes = hosts.map((Name, i) => ({
    Name,
    State: 'Up',
    NodeWeight: 1,
    BuildNumber: i === 0 ? 20_348 : 17_763,
  }));
  const { scenario } = await designOf([collected({ hosts, hostSize: 128, guests, parts: { nodes } })]);
  expect(scenario.clusters[0].os).toBe('2019');
});
