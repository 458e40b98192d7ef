/** A total of virtual machines becomes a datacenter whose hosts are large enough. */
import { describe, expect, it } from 'vitest';
import { OS_KEYS } from '../../domain/versions/cluster-os.ts';
import { isServing } from '../../domain/machines/vm-status.ts';
import { newDatacenterFileOf } from '../../domain/new-datacenter/file.ts';
import { placedMachinesOf } from '../../domain/new-datacenter/machines.ts';
import { formWarningsOf } from '../../domain/new-datacenter/advice.ts';
import { MAX_IN_MIX, mixTotalOf, typicalMix } from '../../domain/new-datacenter/mix.ts';
import { defaultPool } from '../../domain/new-datacenter/pool.ts';
import { withAnswer, INITIAL_ANSWERS } from '../../domain/new-datacenter/sizing.ts';
import { FIRST_VALUES, ROLE_KEYS, type FormValues } from '../../domain/new-datacenter/values.ts';
import { runCase } from '../../replay/conditions/run-case.ts';
import { diceOf } from '../../engine/testing/dice.ts';
import { sampleSize } from '../../../testing/sample-size.ts';
import { parseScenario } from '../parse.ts';

const after = (...changes: Partial<FormValues>[]) => changes.reduce(withAnswer, INITIAL_ANSWERS).values;
const total = (count: number) => ({ machines: typicalMix(count) });

const downAfterLossOf = (host: string, values: FormValues): string[] => {
  const actions = [{ at: '1s', do: 'injectFault', fault: 'nodePowerLoss', host }];
  const read = parseScenario({ ...newDatacenterFileOf(values), orders: actions, until: '1h' });
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  const { world } = runCase(read.scenario).engine;
  expect(Object.keys(world.faults)).toHaveLength(1);
  return Object.values(world.vms).flatMap((vm) => (isServing(vm) ? [] : vm.name));
};

describe('the typical mix', () => {
  it('given 40 machines, then it is the mix of the manual', () => {
    expect(Object.values(typicalMix(40))).toEqual([2, 4, 10, 0, 6, 2, 0, 10, 6, 0, 0, 0]);
  });

  it('given any total, then the roles add up to it, and one more machine takes none away', () => {
    for (const count of [
      ...Array.from({ length: sampleSize(60, MAX_IN_MIX) }, (_, i) => i + 1),
      MAX_IN_MIX,
    ]) {
      const [fewer, mix] = [typicalMix(count - 1), typicalMix(count)];
      expect(mixTotalOf(mix)).toBe(count);
      expect(ROLE_KEYS.filter((role) => mix[role] < fewer[role] || mix[role] > 99)).toEqual([]);
    }
  });

  it('given the opening form, then its mix is typical, and 2008 gives the datacenter of that version', () => {
    expect(INITIAL_ANSWERS.values.machines).toEqual(typicalMix(6));
    expect(after({ os: '2008' })).toEqual(FIRST_VALUES);
  });
});

describe('the hardware that follows the machines', () => {
  // The 40 machines have 456 GB and 180 virtual processors.
  it('given 40 machines, then three hosts have 256 GB, and two 512 GB', () => {
    expect(after(total(40))).toMatchObject({ hosts: 3, memoryGB: 256, processors: 64 });
    expect(after(total(40), { hosts: 2 })).toMatchObject({ memoryGB: 512, processors: 64 });
    expect(after(total(80), { hosts: 2 })).toMatchObject({ memoryGB: 1_024, processors: 128 });
    expect(after(total(80), total(8))).toMatchObject({ memoryGB: 256, processors: 64 });
  });

  it('given a chosen size, then it stays, even if it was the suggested one', () => {
    expect(after({ memoryGB: 256 }, total(80), { hosts: 2 })).toMatchObject({
      memoryGB: 256,
      processors: 128,
    });
    const pool = defaultPool(3);
    expect(after({ pool }, total(120)).pool?.driveGB).toBe(7_680);
    expect(after({ pool }, { pool: { ...pool, driveGB: 960 } }, total(120)).pool?.driveGB).toBe(960);
  });

  it('given more machines than the largest hosts hold, then the hosts are the largest, and some machines stay off', () => {
    const values = after(total(MAX_IN_MIX), { hosts: 2 });
    expect(values.memoryGB).toBe(2_048);
    expect(newDatacenterFileOf(values).vms.length).toBe(MAX_IN_MIX);
    expect(placedMachinesOf(values).some(({ runs }) => !runs)).toBe(true);
  });

  it('given three hosts for 40 machines, when any one loses power, then all machines come back', () => {
    for (const host of ['HVNODE01', 'HVNODE02', 'HVNODE03'])
      expect(downAfterLossOf(host, after(total(40))), `without ${host}`).toEqual([]);
  });

  const SEEDS = Array.from({ length: sampleSize(4, 80) }, (_, i) => `sizing-${i}`);
  it.each(SEEDS)('given any version, hosts and total (%s), then all machines survive a host', (seed) => {
    const dice = diceOf(seed);
    const hosts = 2 + dice.below(3);
    const storage = dice.roll() < 0.3 ? { pool: defaultPool(hosts) } : {};
    const values = after({ os: dice.pick(OS_KEYS), hosts }, storage, total(15 + dice.below(55)));
    expect(formWarningsOf(values)).toEqual([]);
    expect(downAfterLossOf(`HVNODE0${1 + dice.below(hosts)}`, values)).toEqual([]);
  });
});
