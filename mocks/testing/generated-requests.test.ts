/** Requests that are generated from `openapi.json` get the answers that it describes. `SEED=anything` sends new ones. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { diceOf, type Dice } from '../../src/simulation/engine/testing/dice.ts';
import { readFile } from '../../src/simulation/replay/files/saved-file.ts';
import { sampleSize } from '../../src/testing/sample-size.ts';
import { settled } from '../../src/simulation/worker/testing/hand-clock.ts';
import { openLab, type ApiLab } from './api-lab.ts';
import { mismatchOfAnswer, requestFor, ROUTES, type Route } from './generated-requests.ts';

const SAMPLES = [
  'replica',
  'vmware-beside-hyper-v',
  'bare-hosts',
  'two-node',
  'r2-shared-volumes',
  'hyperconverged',
  'two-sites',
];
const SEED = process.env.SEED ?? 'requests';

/** Turns the clock of the worker until a request is answered. */
const answered = async (lab: ApiLab, response: Promise<Response>): Promise<Response> => {
  let isDone = false;
  const watched = response.finally(() => (isDone = true));
  for (await settled(); !isDone; await settled()) lab.clock.turn(50);
  return watched;
};

/** Opens a sample in which the first host has just lost its power, so that there are outages to ask about. */
const openSample = async (name: string): Promise<ApiLab> => {
  const lab = await openLab();
  const file = readFileSync(new URL(`../../public/datacenters/${name}.json`, import.meta.url), 'utf8');
  await lab.json('PUT /datacenter', { body: { scenario: JSON.parse(file) as unknown } });
  await lab.json('POST /faults', { body: { kind: 'nodePowerLoss', host: 'host:1' } });
  await lab.advance(600_000);
  return lab;
};

/** Starting again comes last, because it would undo the history that the other operations are asked about. */
const START_AGAIN = ROUTES.find(({ operationId }) => operationId === 'startAgain')!;

const shuffled = (dice: Dice): Route[] =>
  ROUTES.filter((route) => route !== START_AGAIN)
    .map((route) => ({ route, place: dice.roll() }))
    .toSorted((a, b) => a.place - b.place)
    .map(({ route }) => route);

/** Sends one request, and returns what is wrong with its answer. */
const faultsOf = async (lab: ApiLab, route: Route, dice: Dice): Promise<string[]> => {
  const { request, body, isBodyValid } = requestFor(route, dice);
  const response = await answered(lab, lab.send(request, { body }));
  const { status } = response;
  const faults = [
    status >= 500 && `status ${status}: ${await response.clone().text()}`,
    !isBodyValid && status < 400 && 'accepted, although the document forbids its body',
    await mismatchOfAnswer(route, response),
  ];
  // While a script holds the clock, a request to advance waits for its end.
  if (request.startsWith('PUT /gestures/')) await lab.send(request, { body: { isRunning: false } });
  return faults.flatMap((fault) => (fault ? [`${request} ${JSON.stringify(body)}: ${fault}`] : []));
};

it.each(SAMPLES.slice(0, sampleSize(3, SAMPLES.length)))(
  `given %s and the seed ${SEED}, when every operation gets generated requests, then each answer is as documented, and the datacenter can be saved and opened`,
  async (sample) => {
    const dice = diceOf(`${SEED} ${sample}`);
    const faults: string[] = [];
    for (let round = 0; round < sampleSize(1, 20); round += 1) {
      const lab = await openSample(sample);
      for (const route of shuffled(dice)) {
        faults.push(...(await faultsOf(lab, route, dice)));
        if (dice.roll() < 0.1) await lab.advance(20_000);
      }
      expect.soft(await readFile(await lab.json('GET /datacenter/saved'))).toMatchObject({ ok: true });
      faults.push(...(await faultsOf(lab, START_AGAIN, dice)));
    }
    expect(faults.join('\n')).toBe('');
  },
);

it('given each operation with a body, when it is sent without one, then that is an error exactly if the document requires one', async () => {
  const lab = await openLab();
  for (const { method, path, requestBody } of ROUTES.filter((route) => route.requestBody)) {
    const ofNothing = path.replaceAll(/\{(id|gesture)\}/g, 'none').replaceAll(/\{(\w+)\}/g, '$1:99');
    const { type = '' } = await lab.json<{ type?: string }>(`${method} ${ofNothing}`);
    expect([path, type.endsWith('invalid-body')]).toEqual([path, requestBody!.required === true]);
  }
});

it.each([
  ['/hosts', 'filter', ['name:NODE1', 'name:', 'size:1', 'name', 'NODE1', '']],
  [
    '/verdicts',
    'offer',
    [
      'startVm vm:1-3,vm:5',
      'quickMigrate vm:1 host:2',
      'startVm vm:1 host:2',
      'startVm',
      'addHost host:1',
      'startVm vm',
      'injectFault {"kind":"nodePowerLoss","host":"host:1"}',
    ],
  ],
])(
  'given texts for %s?%s, when they are sent, then its pattern allows those that are accepted',
  async (path, name, texts) => {
    const lab = await openLab();
    const { parameters } = ROUTES.find((route) => route.path === path && route.method === 'GET')!;
    const pattern = new RegExp(parameters.find((one) => one.name === name)!.schema.items!.pattern!, 'u');
    for (const text of texts) {
      const { ok } = await lab.send(`GET ${path}?${name}=${encodeURIComponent(text)}`);
      expect([text, pattern.test(text)]).toEqual([text, ok]);
    }
  },
);
