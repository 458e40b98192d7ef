import { expect, it } from 'vitest';
import { createApiFetch } from './handlers.ts';
import { openLab } from './testing/api-lab.ts';

it.each(['http://[::1]:4173/', 'https://lab.test/Übung 1/', 'https://lab.test/a:b/[c]*/100%/'])(
  'given the app at %s, then its paths are found',
  async (address) => {
    const apiFetch = createApiFetch({ ...(await openLab()).environment, base: new URL(address) });
    expect(await (await apiFetch('/hosts/host:1')).json()).toMatchObject({ id: 'host:1' });
    expect((await apiFetch('/transport')).status).toBe(200);
  },
);

it('given a path with two operations, when it gets a third method, then Allow names both', async () => {
  const { status, headers } = await (await openLab()).send('POST /transport');
  expect([status, headers.get('Allow')]).toEqual([405, 'GET, PUT']);
});
