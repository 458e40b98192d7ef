/** A new cluster needs a name that Windows takes. What was stored with another name still plays. */
import { expect, it } from 'vitest';
import { productDatacenter } from '../../src/testing/datacenters/product-datacenters.ts';
import { datacenter } from '../../src/simulation/engine/testing/datacenters.ts';
import { readFile } from '../../src/simulation/replay/files/saved-file.ts';
import { toFile } from '../../src/simulation/scenario/to-file.ts';
import { openLab } from './api-lab.ts';

const REFUSED = ['My cluster', 'ABCDEFGHIJKLMNOP', 'a.b', 'a_b', 'R&D', '2025', 'LAB-'];

it('given names that Windows refuses, then neither a cluster nor a guest cluster gets one', async () => {
  const lab = await openLab();
  await lab.json('PUT /datacenter', { body: { scenario: toFile(productDatacenter('reference')) } });
  const requests = {
    'POST /clusters': { nodes: ['host:1'] },
    'POST /guest-clusters': { kind: 'sql-server-fci', members: ['vm:4', 'vm:5'] },
  };
  for (const [request, body] of Object.entries(requests))
    for (const name of [...REFUSED, 'ABCDEFGHIJKLMNO', 'Zürich-2']) {
      const answer = await (await lab.send(request, { body: { ...body, name } })).text();
      expect([request, name, answer.includes('1 to 15 letters')]).toEqual([
        request,
        name,
        REFUSED.includes(name),
      ]);
    }
});

it('given a file that creates a cluster with such a name, then it plays, and so does its saved history', async () => {
  const [lab, name] = [await openLab(), 'The cluster of the branch'];
  const orders = [
    { at: '1s', do: 'createCluster', name, nodes: ['NODE1', 'NODE2'], ignoreFailedTests: true },
  ];
  const file = toFile({ ...datacenter({ nodes: 2, vmsPerNode: 0 }), clusters: [] });
  await lab.json('PUT /datacenter', { body: { scenario: { ...file, orders } } });
  await lab.advance(300_000);
  expect(await lab.json('GET /clusters')).toMatchObject({ items: [{ name }] });
  expect(await readFile(await lab.json('GET /datacenter/saved'))).toMatchObject({ ok: true });
});
