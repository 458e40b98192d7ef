import { describe, expect, it } from 'vitest';
import { accepted, hostNamed, kill, vmNamed } from '../../../simulation/engine/testing/run.ts';
import { diceOf } from '../../../simulation/engine/testing/dice.ts';
import { formatDuration, formatElapsed } from '../../../lib/format/format.ts';
import { addingUp, outagePhases } from './outage-phases.ts';
import { openDatacenter } from '../testing/datacenter.ts';

const opened = (name: 'reference' | 'three-nodes' = 'reference') => {
  const lab = openDatacenter(name, { timing: { profile: 'reference', jitter: false } });
  const id = vmNamed(lab.engine, 'VM-SQL01');
  const phases = (change = {}) => {
    const state = { ...lab.state(), ...change };
    const vm = state.tables.vms.get(id)!;
    return outagePhases(vm, vm.outage ?? vm.pastOutages[0], state).map(({ label, ms }) => [
      label,
      Math.round(ms),
    ]);
  };
  return { ...lab, id, phases };
};

describe('the phases of an outage', () => {
  it('given a failover, then they are those of the timing profile, while the guest boots and afterwards', () => {
    const lab = opened();
    kill(lab.engine, 'HVNODE02');
    const expected = [
      ['Detection', 6_000],
      ['Disk', 4_500],
      ['Boot', 62_000],
      ['App', 30_000],
    ];
    for (const ms of [20_000, 60_000, 60_000]) {
      lab.after(ms);
      expect(lab.phases()).toEqual(expected);
    }
    expect(lab.phases({ events: [] })).toEqual([['Down', 102_500]]);
  });

  it('given random lengths of less than an hour in all, then those that are shown add up to the total that is shown', () => {
    const UNITS: Record<string, number> = { ms: 1, s: 1_000, min: 60_000 };
    const read = (text: string) =>
      [...text.matchAll(/(?<!< )\b([\d.]+) (\w+)/g)].reduce(
        (all, [, count, unit]) => all + Math.round(Number(count) * UNITS[unit]),
        0,
      );
    for (let i = 0; i < 500; i += 1) {
      const dice = diceOf(`phases-${i}`);
      const max = dice.pick([200, 3_000, 600_000]);
      const phases = Array.from({ length: 1 + dice.below(5) }, () => ({
        label: '',
        ms: 1 + dice.below(max),
      }));
      const total = phases.reduce((all, { ms }) => all + ms, 0);
      const isRunning = dice.roll() < 0.5;
      expect(
        read(
          addingUp(phases, isRunning)
            .map(({ length }) => length)
            .join(),
        ),
        `phases-${i}`,
      ).toBe(read((isRunning ? formatElapsed : formatDuration)(total)));
    }
  });

  it('given a saved machine, when its node is evacuated, then it is still Saved', () => {
    const lab = opened('three-nodes');
    accepted(lab.engine, 'saveVm', { vm: lab.id });
    lab.after(300_000);
    accepted(lab.engine, 'evacuateNode', { host: lab.engine.world.vms[lab.id].lastHost });
    lab.after(900_000);
    expect(lab.phases().map(([label]) => label)).toEqual(['Save memory', 'Saved']);
  });

  it('given a loss of quorum, then detection ends with the cluster, and the rest counts like a stopwatch', () => {
    const lab = opened();
    for (const host of ['HVNODE02', 'HVNODE03', 'HVNODE04']) kill(lab.engine, host);
    lab.after(133_700);
    const state = lab.state();
    const vm = state.tables.vms.get(lab.id)!;
    expect(outagePhases(vm, vm.outage!, state)).toMatchObject([
      { label: 'Detection', ms: 6_000 },
      { label: 'Down', ms: 127_700, length: '2 min 7 s' },
    ]);
  });

  it('given a hang that no cluster looks for, then there is no detection', () => {
    const lab = opened();
    lab.inject({ kind: 'guestHang', vm: lab.id });
    lab.after(20_000);
    expect(lab.phases()).toEqual([['Down', 20_000]]);
  });

  it('given a quick migration, then they are its three parts at every moment', () => {
    const lab = opened();
    accepted(lab.engine, 'quickMigrate', { vm: lab.id, to: hostNamed(lab.engine, 'HVNODE04') });
    const [{ predicted }] = Object.values(lab.engine.world.migrations);
    const { saveMs, ownerMs, restoreMs } = predicted;
    for (const ms of [500, saveMs, ownerMs, restoreMs]) {
      lab.after(ms);
      expect(lab.phases()).toEqual([
        ['Save memory', saveMs],
        ['Disk', ownerMs],
        ['Restore memory', restoreMs],
      ]);
    }
  });
});
