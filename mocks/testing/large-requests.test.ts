/** However much is wrong with a request, its answer is short. */
import { expect, it } from 'vitest';
import { smallCase } from '../../src/cli/testing/outside.ts';
import { openLab } from './api-lab.ts';

const names = Array.from({ length: 5_000 }, (_, i) => `field${i}`);
const fields = Object.fromEntries(names.map((name) => [name, 0]));
const long = 'x'.repeat(50_000);
const scenario = smallCase();

it.each([
  ['very many unknown fields', 'PUT /datacenter', { scenario, ...fields }, 422],
  ['very many unknown fields in its file', 'PUT /datacenter', { scenario: { ...scenario, ...fields } }, 422],
  ['a very long field name', 'PUT /datacenter', { scenario, [long]: 0 }, 422],
  ['a very long field name in its file', 'PUT /datacenter', { scenario: { ...scenario, [long]: 0 } }, 422],
  ['very many unknown parameters', `GET /hosts?${names.join('=1&')}`, undefined, 400],
  ['a very long parameter twice', `GET /hosts?${long}=1&${long}=2`, undefined, 400],
  ['a long path', `DELETE /hosts/${long.slice(0, 8_000)}`, undefined, 405],
  ['a very long path', `DELETE /hosts/${long}`, undefined, 404],
  ['too many bytes and unknown fields', 'POST /faults', { ...fields, long }, 413],
])('given a request with %s, then it is refused in less than 10 kB', async (...[, request, body, status]) => {
  const response = await (await openLab()).send(request, { body });
  expect(response.status).toBe(status);
  expect((await response.text()).length).toBeLessThan(10_000);
});

it('given more outer fields than any request has, then it is refused for their number', async () => {
  const many = Object.fromEntries(Array.from({ length: 20_000 }, (_, i) => [`field${i}`, 0]));
  const response = await (await openLab()).send('PUT /datacenter', { body: { scenario: many } });
  expect(await response.json()).toMatchObject({
    status: 422,
    detail: expect.stringContaining('10000 fields'),
  });
});

it('given a field twice, then the last one counts, as the description of the API says', async () => {
  const lab = await openLab();
  expect(await lab.json('PUT /transport', { text: '{"kind":"play","kind":"pause"}' })).toMatchObject({
    mode: 'paused',
  });
  expect(await lab.json('GET /openapi.json')).toMatchObject({
    info: { description: expect.stringContaining('twice in an object of a body, the last one counts') },
  });
});
