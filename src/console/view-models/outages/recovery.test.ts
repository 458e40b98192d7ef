import { describe, expect, it } from 'vitest';
import type { VmId } from '../../../simulation/domain/ids.ts';
import { timeLeftMs } from '../../../simulation/domain/machines/countdown.ts';
import { accepted, hostNamed, kill, vmNamed } from '../../../simulation/engine/testing/run.ts';
import type { Frame } from '../../../simulation/protocol/frames.ts';
import { fullContent } from '../../../simulation/replay/play/frames.ts';
import { redactFrame } from '../../../learn/worker/redaction/frames.ts';
import { eachNth } from '../../../testing/sample-size.ts';
import { recoveryOf, type RecoveryProgress } from './recovery.ts';
import { DATACENTERS, openDatacenter, type Opened } from '../testing/datacenter.ts';
import { faultIn } from '../testing/faults.ts';

type Sample = RecoveryProgress & { at: number };

/** Looks at every virtual machine once a second until all are available. */
const watch = (lab: Opened): Map<VmId, Sample[]> => {
  const seen = new Map<VmId, Sample[]>();
  for (let second = 0, last = 60; second <= last + 1 && second < 900; second += 1) {
    const state = lab.state();
    for (const vm of state.tables.vms.values()) {
      const recovery = recoveryOf(vm, state, state.at);
      if (!recovery) continue;
      seen.set(vm.id, [...(seen.get(vm.id) ?? []), { ...recovery, at: state.at }]);
      last = second;
    }
    lab.after(1_000);
  }
  return seen;
};

/** Everything that a user would take for a mistake. A figure may be off by 2 s and a tenth of itself. */
const flaws = (lab: Opened, seen = watch(lab)): string[] => {
  if (seen.size === 0) return ['no bar was shown'];
  return [...seen].flatMap(([id, samples]) => {
    const { name, pastOutages } = lab.engine.world.vms[id];
    const end = pastOutages[0].to!;
    return samples.flatMap(({ at, word, fraction, leftMs }, i) => {
      const before = samples[i - 1] ?? { fraction: 0, at };
      const found = {
        'went back': fraction < before.fraction,
        'was full': fraction >= 1,
        'was missing': at - before.at > 1_000,
        'had no figure':
          leftMs === null && ['Booting', 'Starting app', 'Restoring', 'Copying'].includes(word),
        [`said ${leftMs} for ${end - at}`]:
          leftMs !== null && Math.abs(end - at - leftMs) > 2_000 + leftMs / 10,
      };
      return Object.keys(found).flatMap((flaw) =>
        found[flaw] ? [`${name}, ${word} at ${at}: ${flaw}`] : [],
      );
    });
  });
};

const wordsOf = (samples: Sample[] = []) => [...new Set(samples.map(({ word }) => word))];

describe('the bar from down to available', () => {
  const faults = ['nodePowerLoss', 'partition', 'vmWorkerCrash', 'guestBugcheck'] as const;
  const cases = DATACENTERS.flatMap((name) => faults.map((kind) => [kind, name] as const));
  it.each(eachNth(3, cases))(
    'given %s in %s, then it never goes back and the time left comes true',
    (kind, name) => {
      const lab = openDatacenter(name);
      lab.inject(faultIn(lab, kind));
      expect(flaws(lab)).toEqual([]);
    },
  );

  it.each(['reference', 'calibrated'])(
    'given two dead nodes, a slow array and %s timing, then the same holds',
    (profile) => {
      const lab = openDatacenter('reference', { timing: { profile, jitter: false } });
      lab.inject(faultIn(lab, 'diskFailure'));
      for (const name of ['HVNODE02', 'HVNODE03']) kill(lab.engine, name);
      const seen = watch(lab);
      expect(flaws(lab, seen)).toEqual([]);
      expect(wordsOf(seen.get(vmNamed(lab.engine, 'VM-SQL01')))).toEqual([
        'Down',
        'Moving disk',
        'Booting',
        'Starting app',
      ]);
    },
  );

  it.each([
    ['quickMigrate', 'reference', ['Saving', 'Moving disk', 'Restoring']],
    ['liveMigrate', 'r2-shared-volumes', ['Copying', 'Switching']],
  ] as const)('given %s in %s, then one bar goes through %j', (command, name, words) => {
    const lab = openDatacenter(name);
    const [from, to] = Object.values(lab.engine.world.hosts);
    const [vm] = from.vms;
    accepted(lab.engine, command, { vm, to: to.id });
    const seen = watch(lab);
    expect(flaws(lab, seen)).toEqual([]);
    expect(wordsOf(seen.get(vm))).toEqual(words);
  });

  it('given a guest that is booting, when its array goes down, then there is no figure', () => {
    const lab = openDatacenter('reference');
    const [vm] = lab.engine.world.hosts[hostNamed(lab.engine, 'HVNODE02')].vms;
    kill(lab.engine, 'HVNODE02');
    lab.after(20_000);
    lab.inject(faultIn(lab, 'arrayDown'));
    lab.after(1_000);
    const state = lab.state();
    expect(recoveryOf(state.tables.vms.get(vm)!, state, state.at)).toMatchObject({ leftMs: null });
  });

  it('given a migration whose target hangs, then there is no figure, except in a drill, where its end would betray the fault', () => {
    const lab = openDatacenter('reference');
    const [from, to] = Object.values(lab.engine.world.hosts);
    const [vm] = from.vms;
    accepted(lab.engine, 'quickMigrate', { vm, to: to.id });
    lab.after(3_000);
    const frame = () => ({ ...fullContent(lab.engine.world), full: true }) as Frame;
    const inDrill = () => redactFrame(frame(), { records: new Map() }).countdowns;
    const before = inDrill();
    expect(timeLeftMs(before!.migration[vm], 3_000)).toBeGreaterThan(0);
    expect(lab.inject({ kind: 'clusterServiceHang', host: to.id })).not.toBeNull();
    const state = lab.state();
    expect(recoveryOf(state.tables.vms.get(vm)!, state, state.at)).toMatchObject({ leftMs: null });
    expect(inDrill()).toEqual(before);
  });

  it('given a target without the memory, then the migration has no figure, and the headline says that the move failed', () => {
    const lab = openDatacenter('reference');
    const [from, to] = Object.values(lab.engine.world.hosts);
    const [vm] = from.vms;
    to.pressureMB = to.ramMB;
    accepted(lab.engine, 'quickMigrate', { vm, to: to.id });
    const said = new Set<string>();
    for (lab.after(1_000); lab.engine.world.vms[vm].migration !== null; lab.after(1_000)) {
      const state = lab.state();
      expect(recoveryOf(state.tables.vms.get(vm)!, state, state.at)?.leftMs ?? null).toBeNull();
      said.add(lab.headline().sentence);
    }
    expect([...said].at(-1)).toBe('VM-DC01 is back after a failed move to HVNODE02.');
  });

  it('given a virtual machine that an administrator saves, then it has no bar', () => {
    const lab = openDatacenter('two-node');
    accepted(lab.engine, 'saveVm', { vm: vmNamed(lab.engine, 'SQL01') });
    expect(watch(lab).size).toBe(0);
  });
});
