import { describe, expect, it } from 'vitest';
import { MINUTE } from '../../../simulation/domain/units.ts';
import { accepted, kill } from '../../../simulation/engine/testing/run.ts';
import { openDatacenter } from '../../../console/view-models/testing/datacenter.ts';
import { drawnOf, untrueInDrawn, type Drawn } from './dashboard.ts';

describe('given a failover five minutes ago', () => {
  const { engine, after } = openDatacenter('reference');
  after(MINUTE);
  kill(engine, 'HVNODE02');
  after(5 * MINUTE);

  const SLIPS: Record<string, (drawn: Drawn) => unknown> = {
    'machines in the blocks': ({ hosts }) => hosts[0].blocks.pop(),
    'size of a block': ({ hosts }) => (hosts[0].blocks[1].sizeMB += 1),
    'free memory beside the blocks': ({ hosts }) => (hosts[0].figure = hosts[2].figure),
    'block of a restarted machine': ({ hosts }) => (hosts[0].blocks[1].look = 'restarted'),
    'machines that a host lost': ({ hosts }) => (hosts[1].lost[0].vm = 'vm:1'),
    'strip of a machine': ({ machines }) => (machines[3].spans[0].kind = 'planned'),
    'steps of an outage': ({ machines }) => machines[3].course!.phases.pop(),
    'strip of a LUN': ({ luns }) => (luns[4].spans[0].to = null),
    'whole paths': ({ luns }) => (luns[4].paths!.wires[0][0].look = 'lost'),
    'path in use': ({ luns }) => (luns[4].paths!.wires[0].find(({ from }) => from === 1)!.look = 'used'),
    'blocks of an array': ({ arrays }) => arrays[0].blocks.pop(),
  };

  it.each(Object.entries(SLIPS))('when a slip changes the %s, then the check names it', (kind, slip) => {
    const drawn = drawnOf(engine);
    expect(untrueInDrawn(drawn, engine)).toEqual([]);
    slip(drawn);
    expect(untrueInDrawn(drawn, engine).map((text) => text.split(':')[0])).toContain(kind);
  });
});

it('given more outages than the record of a machine keeps, then its strip has all of the last hour', () => {
  const { engine, after } = openDatacenter('reference');
  for (let turn = 0; turn < 9; turn += 1) {
    accepted(engine, 'pauseVm', { vm: 'vm:1' });
    after(MINUTE);
    accepted(engine, 'resumeVm', { vm: 'vm:1' });
    after(9 * MINUTE);
  }
  expect(drawnOf(engine).machines[0].spans.map(({ from }) => from / MINUTE)).toEqual([
    30, 40, 50, 60, 70, 80,
  ]);
});
