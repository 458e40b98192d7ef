import { describe, expect, it } from 'vitest';
import type { AnswerOf } from '../../src/api/contract/operations.ts';
import { MINUTE } from '../../src/simulation/domain/units.ts';
import { openLab } from './api-lab.ts';

const opened = async () => {
  const lab = await openLab();
  const pathOf = (offers: string[]) =>
    `GET /verdicts?${new URLSearchParams(offers.map((it) => ['offer', it]))}`;
  const ask = async (...offers: string[]) => (await lab.json<AnswerOf<'verdicts'>>(pathOf(offers))).items;
  return { ...lab, pathOf, ask };
};

describe('whether actions would be accepted', () => {
  it('given one machine that is off, then only that one can be started, and nothing is changed', async () => {
    const lab = await opened();
    await lab.send('POST /virtual-machines/vm:2/turn-off');
    await lab.advance(MINUTE);
    const before = await lab.json('GET /datacenter/reproduction');
    expect(await lab.ask('startVm vm:1-3', 'pauseVm vm:1-3,vm:4,vm:999')).toMatchObject([
      { accepted: 'vm:2', count: 1, refusal: { because: 'vm-not-stopped' } },
      { accepted: 'vm:1,vm:3-4', count: 3, refusal: { because: 'vm-not-running' } },
    ]);
    expect(await lab.json('GET /datacenter/reproduction')).toEqual(before);
  });

  it('given targets, then those are listed that would take the machine, also as it was in the past', async () => {
    const lab = await opened();
    await lab.advance(MINUTE);
    await lab.send('POST /hosts/host:2/pause-node');
    await lab.advance(MINUTE);
    expect(await lab.ask('quickMigrate vm:1 host:1-2')).toMatchObject([{ targets: '', count: 0 }]);
    const past = await lab.json(`${lab.pathOf(['quickMigrate vm:1 host:1-2'])}&asOf=1000`);
    expect(past).toMatchObject({ items: [{ targets: 'host:2', count: 1, refusal: null }] });
  });

  it('given a fault that is in effect, then it would be refused a second time', async () => {
    const lab = await opened();
    const fault = { kind: 'nodePowerLoss', host: 'host:1' };
    const offer = `injectFault ${JSON.stringify(fault)}`;
    expect(await lab.ask(offer)).toMatchObject([{ refusal: null }]);
    await lab.send('POST /faults', { body: fault });
    expect(await lab.ask(offer)).toMatchObject([{ refusal: { ok: false } }]);
  });

  it.each([
    'startVm',
    'startVm VM01',
    'startVm vm:5-1',
    'startVm vm:1-999999999',
    'startVm vm:1 host:2',
    'createVm vm:1',
    'constructor vm:1',
    'injectFault {"kind":"rain"}',
    'quickMigrate vm:1-1000 host:1-1000',
  ])('given "%s", then it is refused with an example', async (offer) => {
    const lab = await opened();
    const response = await lab.send(lab.pathOf([offer]));
    expect([response.status, await response.text()]).toEqual([
      400,
      expect.stringContaining('startVm vm:1-5,vm:9'),
    ]);
  });

  it.each([
    'quickMigrate vm:1 lun:2',
    'addDisk vm:1 host:1',
    'changeQuorum cluster:1 lun:999',
    'addNode cluster:1 vm:1',
  ])('given "%s", whose target is unknown, then it is not accepted', async (offer) => {
    expect(await (await opened()).ask(offer)).toMatchObject([{ count: 0, targets: '' }]);
  });
});
