/** After an encryption, the console knows every copy, advises nothing that destroys the best, and reports the true loss. */
import { describe, expect, it } from 'vitest';
import {
  destroyedIn,
  workLossOf,
  noteLoss,
  type RecordedLoss,
} from '../../simulation/what-if/report/losses.ts';
import { backupsOf } from '../../simulation/domain/backup/backup.ts';
import type { VmId } from '../../simulation/domain/ids.ts';
import { isEncrypted } from '../../simulation/domain/machines/encryption.ts';
import { isServing } from '../../simulation/domain/machines/vm-status.ts';
import { refusalText } from '../../simulation/domain/refusals.ts';
import { recoveryPointTimesOf } from '../../simulation/domain/replica/log.ts';
import { HOUR, MINUTE, SECOND, type SimMs } from '../../simulation/domain/units.ts';
import { answer } from '../../simulation/engine/answers/queries.ts';
import { createEngine } from '../../simulation/engine/engine.ts';
import { eventsSince } from '../../simulation/engine/kernel/history.ts';
import { clockIn, logNow } from '../../simulation/engine/manage/replica/record.ts';
import { copyStateOf } from '../../simulation/engine/manage/array-replication/copy.ts';
import { diceOf, type Dice } from '../../simulation/engine/testing/dice.ts';
import { vmNamed } from '../../simulation/engine/testing/run.ts';
import type { Args, CommandName } from '../../simulation/protocol/commands.ts';
import { productDatacenter } from '../datacenters/product-datacenters.ts';
import { checkedCounter } from '../checked-cases.ts';
import { sampleSize } from '../sample-size.ts';
import { untrueCopies } from '../sweep/checks/copies.ts';
import { redactCopies } from '../../learn/worker/redaction/replication.ts';
import type { CopyList } from '../../simulation/domain/backup/copies.ts';
import { runRecoveryPlans } from '../../simulation/engine/testing/run-recovery-plans.ts';
import { diagnose } from '../../simulation/engine/answers/diagnosis/diagnose.ts';
import { eventText } from '../../simulation/domain/outages/event-text.ts';
import { nameIn } from '../../simulation/engine/checks/names.ts';
import { eventsOf } from '../../simulation/engine/testing/run.ts';
import { redactEvents } from '../../learn/worker/redaction/events.ts';
import { redactWarnings } from '../../learn/worker/redaction/warnings.ts';

const SEEDS = Array.from({ length: sampleSize(6, 300) }, (_, n) => `${process.env.SEED ?? 'copies'} ${n}`);

type Sample = 'replica' | 'two-sites' | 'three-nodes';

/** Opens a sample, and records its losses as the report does. */
const open = (sample: Sample, pick: string | Dice) => {
  const engine = createEngine({ ...productDatacenter(sample), backupStores: [] });
  const { world } = engine;
  const vm: VmId =
    typeof pick === 'string'
      ? vmNamed(engine, pick)
      : pick.pick(Object.values(world.vms).filter(({ guestCluster }) => guestCluster === null)).id;
  const losses: RecordedLoss[] = [];
  const noting = <T>(act: () => T): T => {
    const first = world.nextFact;
    const result = act();
    for (const event of eventsSince(world.history, first)) noteLoss(losses, event, world);
    return result;
  };
  const runUntil = (end: SimMs) => {
    while ((engine.nextAt() ?? Infinity) <= end) noting(() => engine.runUntil(engine.nextAt()!));
    engine.runUntil(end);
  };
  const order = <N extends CommandName>(name: N, args: Args<N>) => noting(() => engine.order(name, args));
  const plan = () => answer(engine, 'recoveryPlan', {});
  return {
    engine,
    world,
    vm,
    order,
    plan,
    wait: (ms: SimMs) => runUntil(world.now + ms),
    encrypt: () => expect(order('injectFault', { fault: { kind: 'dataEncrypted', vm } }).ok).toBe(true),
    steps: () => plan().stages.map(({ text, risk }) => [text, risk].filter(Boolean).join(': ')),
    problem: () =>
      answer(engine, 'diagnosis', {})
        .problems.map(({ text }) => text)
        .join(' '),
    threats: <N extends CommandName>(name: N, args: Args<N>) =>
      answer(engine, 'copyThreats', { name, args }).map(({ text }) => text),
    loss: () => workLossOf([...losses, ...destroyedIn(world)], vm),
    followPlan: () => {
      const { stages, backAt } = plan();
      for (const { at, name, args } of stages.flatMap(({ steps }) => steps)) {
        runUntil(at);
        expect({ name, ...order(name, args) }).toMatchObject({ name, ok: true });
      }
      runUntil(Math.max(backAt, world.now));
    },
  };
};

type Lab = ReturnType<typeof open>;

/** Actions that make, keep or remove copies, and leave the virtual machine running. Refused ones do not matter. */
const copyActions = ({ order, vm, world }: Lab, dice: Dice) => [
  () => order('backUpVm', { vm, keep: dice.pick([1, 1, 2, 7]) }),
  () => order('backUpVm', { vm }),
  () => order('createCheckpoint', { vm, checkpoint: `At ${world.now}`, description: '' }),
  () => order('suspendVmReplication', { vm }),
  () => order('resumeVmReplication', { vm }),
  () => order('configureVmReplication', { vm, recoveryPoints: dice.below(5) }),
  () => order('configureReplication', { array: 'array:1', kind: 'scheduled', intervalMinutes: 240 }),
];

/** What an administrator may try after the encryption, and what else may fail. */
const laterActions = ({ order, vm, world }: Lab) => [
  () => order('resetVm', { vm }),
  () => order('turnOffVm', { vm }),
  () => order('turnOffVm', { vm }).ok && order('failOverVm', { vm, point: 0 }),
  () => order('injectFault', { fault: { kind: 'siteLinkLoss', siteLink: 'siteLink:1' } }),
  () => order('injectFault', { fault: { kind: 'siteLoss', site: 'site:1' } }),
  () =>
    order('injectFault', { fault: { kind: 'nodePowerLoss', host: world.vms[vm].replica?.host ?? 'host:2' } }),
];

/** Returns the times of the copies from before the encryption, from the records alone. */
const copiesBefore = ({ world, vm: id }: Lab, encryptedAt: SimMs) => {
  const vm = world.vms[id];
  const { replica, backupWork, luns } = vm;
  const { array } = world.luns[luns[0]];
  const before = (times: (SimMs | null)[]) =>
    times.filter((at): at is SimMs => at !== null && at < encryptedAt);
  const own = before([
    ...backupsOf(vm).map(({ at }) => at),
    backupWork?.stage === 'reading' ? backupWork.since : null,
    ...[...vm.checkpoints, ...(replica?.machine.checkpoints ?? [])].map(({ at }) => at),
    ...(replica ? recoveryPointTimesOf({ ...replica, log: logNow(world, replica) }, clockIn(world)) : []),
  ]);
  const copy = world.arrays[array].replication && copyStateOf(world, array);
  const onArray = before([copy && copy.currentTo]);
  // A failover of a lost site is a way back, and loses what the copy of the whole array lacks.
  const isSiteBest = world.sites['site:1']?.down && onArray[0] > Math.max(...own);
  return { own: isSiteBest ? [encryptedAt - copy!.workLostMs!] : own, onArray };
};

const randomHistory = (seed: string) => {
  const dice = diceOf(seed);
  const lab = open(dice.pick<Sample>(['replica', 'replica', 'two-sites', 'three-nodes']), dice);
  const play = (actions: (() => unknown)[], count: number) => {
    for (let i = 0; i < count; i += 1) {
      dice.pick(actions)();
      lab.wait(MINUTE + dice.below(dice.pick([5 * MINUTE, 2 * HOUR])));
    }
  };
  lab.wait(SECOND + dice.below(HOUR));
  play(copyActions(lab, dice), dice.below(5));
  const encryptedAt = lab.world.now;
  lab.encrypt();
  play([...copyActions(lab, dice), ...laterActions(lab)], 1 + dice.below(4));
  return { lab, encryptedAt, ...copiesBefore(lab, encryptedAt) };
};

const countPlans = checkedCounter('plans that were followed', {
  tests: SEEDS.length,
  min: sampleSize(5, 15),
});

describe.each(SEEDS)('given the history %s', (seed) => {
  it('then no advice destroys the newest clean copy, and each copy has the data that the list says', () => {
    expect(untrueCopies(randomHistory(seed).lab.engine)).toEqual([]);
  });

  it('then "no copy" is said only if there is none, and the report has the loss of the best restore', () => {
    const { lab, encryptedAt, own, onArray } = randomHistory(seed);
    const machine = () => lab.world.vms[lab.vm];
    // A history may itself fail over to a clean recovery point. The report then has the loss of that restore.
    const restored = isEncrypted(machine()) ? [] : [machine().replica!.lastFailover!.pointAt];
    const usable = [restored, own, onArray].find(({ length }) => length > 0);
    const isReported = () => {
      const { isTotal, workLostMs } = lab.loss();
      return usable
        ? !isTotal && Math.abs(workLostMs - encryptedAt + Math.max(...usable)) <= SECOND
        : isTotal;
    };
    expect(lab.problem().includes('no backup, checkpoint or recovery point')).toBe(usable === undefined);
    expect(isReported()).toBe(true);
    const hasPlan = usable !== onArray && usable !== restored;
    countPlans(Number(hasPlan));
    if (!hasPlan) return;
    lab.followPlan();
    expect([isServing(machine()), isEncrypted(machine())]).toEqual([Boolean(usable), !usable]);
    expect(isReported()).toBe(true);
  });
});

describe('given a replica that was encrypted 20 min after the hour', () => {
  const encrypted = () => {
    const lab = open('replica', 'SQL01');
    lab.wait(2 * HOUR + 20 * MINUTE);
    lab.encrypt();
    lab.wait(15 * MINUTE);
    return lab;
  };

  it('then the plan pauses the replication first, and the diagnosis says when the clean point would expire', () => {
    const lab = encrypted();
    expect(lab.steps().slice(0, 3)).toEqual([
      'Pause the replication of SQL01',
      'Turn off SQL01',
      'Fail over SQL01 to the recovery point of 11:00:00: This loses 20 min of work.',
    ]);
    expect(lab.problem()).toMatch(/That copy expires at \d\d:00:00, unless you pause the replication/);
  });

  it('when the replication is paused, then resuming it is not advised, but warned of, until the data is back', () => {
    const lab = encrypted();
    const { vm } = lab;
    lab.order('suspendVmReplication', { vm });
    const [warning] = answer(lab.engine, 'diagnosis', {}).warnings;
    expect(warning).toMatchObject({
      remedy: '',
      text: expect.stringContaining('keeps a clean copy of SQL01'),
    });
    expect(lab.threats('resumeVmReplication', { vm })).toEqual([
      expect.stringMatching(/^This destroys the \w+ clean copy of SQL01 at .*: the recovery point of/),
    ]);
    expect(lab.threats('turnOffVm', { vm })).toEqual([]);
  });

  it('then a drill lists the recovery points, but shows nothing that depends on the encryption', () => {
    const lab = encrypted();
    const { at, encryptedAt, best, copies } = redactCopies(
      answer(lab.engine, 'copies', { vm: lab.vm }) as CopyList,
    );
    expect([encryptedAt, best, copies.length > 2]).toEqual([null, null, true]);
    expect(copies.filter((it) => it.isClean !== null || it.workLostMs !== at - it.at)).toEqual([]);
  });

  it('then nothing recommends a planned failover, which is warned of', () => {
    const lab = encrypted();
    const { vm } = lab;
    const reply = lab.order('failOverVm', { vm, point: 1 });
    expect(!reply.ok && refusalText(reply).next).toBe('Turn the primary off first.');
    expect(answer(lab.engine, 'replica', { vm })).toMatchObject({
      summary: expect.stringContaining('has encrypted data'),
    });
    expect(lab.threats('plannedFailover', { vm, shutDown: true, reverse: true, start: true })).toHaveLength(
      1,
    );
  });
});

describe('given a backup of 10:10 and a replica, and an encryption at 10:50', () => {
  const encrypted = () => {
    const lab = open('replica', 'FS01');
    lab.wait(70 * MINUTE);
    lab.order('backUpVm', { vm: lab.vm });
    lab.wait(40 * MINUTE);
    lab.encrypt();
    lab.wait(11 * MINUTE);
    return lab;
  };

  it('then the plan names the backup, and offers the quicker recovery point, too', () => {
    const lab = encrypted();
    expect(lab.steps()).toMatchInlineSnapshot(`
      [
        "Turn off FS01",
        "Restore FS01 from the backup of 10:10:10: This loses 39 min 50 s of work.",
        "Resynchronize the replica of FS01: This removes clean copies of FS01, from about 12:16:20: the recovery points of 08:00:00 to 10:00:00.",
      ]
    `);
    expect(lab.plan().quickerCopies!.map(({ text }) => text)).toMatchInlineSnapshot(`
      [
        "Going back to the recovery point of 10:00:00 instead makes FS01 available in about 40 s, and loses 50 min of work. With the backup of 10:10:10, it takes about 28 min, and loses 39 min 50 s of work.",
      ]
    `);
    expect(untrueCopies(lab.engine)).toEqual([]);
  });

  it('when the backup is restored, then the console counts only new work, and says what becomes of the replica', () => {
    const lab = encrypted();
    const { vm } = lab;
    const { stages, backAt } = lab.plan();
    for (const { name, args } of stages.flatMap((it) => (it.isForProtection ? [] : it.steps)))
      lab.order(name, args);
    lab.wait(backAt + 2 * MINUTE - lab.world.now);
    expect(answer(lab.engine, 'replica', { vm })).toMatchObject({
      summary: expect.stringContaining('the backup of 10:10:10, which loses 2 min 5 s of work'),
    });
    expect(answer(lab.engine, 'diagnosis', {}).warnings[0].text).toContain('old and encrypted');
    expect(JSON.stringify(redactWarnings(diagnose(lab.world).warnings))).not.toContain('encrypted');
    expect(lab.steps()).toMatchInlineSnapshot(`
      [
        "Resynchronize the replica of FS01: This removes clean copies of FS01, from about 12:18:52: the recovery points of 08:00:00 to 10:00:00.",
      ]
    `);
    expect(untrueCopies(lab.engine)).toEqual([]);
    expect(`Resynchronize the replica of FS01: ${lab.threats('resyncVmReplication', { vm }).join()}`).toBe(
      lab.steps()[0],
    );
    expect(lab.threats('pauseVm', { vm })).toEqual([]);
    lab.order('resumeVmReplication', { vm });
    lab.order('resyncVmReplication', { vm });
    expect(untrueCopies(lab.engine)).toEqual([]);
    lab.encrypt();
    expect(lab.loss().workLostMs).toBe(42 * MINUTE - 5 * SECOND);
  });
});

it('given a backup with encrypted data, when it is restored, then the log says so, except in a drill', () => {
  const lab = open('two-sites', 'VM-WEB01');
  const { vm, world } = lab;
  lab.encrypt();
  for (const name of ['backUpVm', 'turnOffVm'] as const) {
    expect(lab.order(name, { vm }).ok).toBe(true);
    lab.wait(2 * HOUR);
  }
  expect(lab.order('restoreVm', { vm, lun: null, newLunMB: null }).ok).toBe(true);
  lab.wait(2 * HOUR);
  const events = eventsOf(lab.engine, 'backupRestored');
  expect([...events, ...redactEvents(events)].map((it) => eventText(it, nameIn(world)))).toEqual([
    expect.stringMatching(/, but the data in that backup is encrypted$/),
    expect.not.stringContaining('encrypted'),
  ]);
});

it('given a backup of last night, then the diagnosis and the plan name its day', () => {
  const lab = open('two-sites', 'VM-WEB01');
  lab.encrypt();
  lab.wait(24 * HOUR);
  for (const text of [lab.problem(), lab.steps().join()]) expect(text).toMatch(/the backup of \S+ yesterday/);
});

describe('given a backup that runs', () => {
  it('when it began after the encryption and replaces the only clean one, then the plan cancels it', () => {
    const lab = open('two-sites', 'VM-WEB01');
    const { vm } = lab;
    lab.wait(MINUTE);
    lab.encrypt();
    lab.wait(HOUR);
    expect(lab.threats('backUpVm', { vm })).toEqual([]);
    expect(lab.threats('backUpVm', { vm, keep: 1 })).toEqual([
      expect.stringContaining('destroys the last clean copy of VM-WEB01'),
    ]);
    lab.order('backUpVm', { vm, keep: 1 });
    lab.wait(2 * MINUTE);
    expect(lab.steps()[0]).toMatch(/^Cancel the running backup/);
    lab.followPlan();
    expect(isServing(lab.world.vms[vm])).toBe(true);
  });

  it('when it began before the encryption, then the plan waits for it, and restores it', () => {
    const lab = open('three-nodes', 'VM-SQL01');
    lab.order('backUpVm', { vm: lab.vm });
    lab.wait(10 * MINUTE + 10 * SECOND);
    lab.encrypt();
    expect(lab.problem()).toContain('Wait for the running backup');
    expect(lab.steps()).toEqual([
      'Turn off VM-SQL01',
      'Restore VM-SQL01 from the backup of 08:00:10: This loses 10 min of work.',
    ]);
  });
});

describe('given an array copy that is the last clean one', () => {
  const encrypted = () => {
    const lab = open('two-sites', 'VM-WEB01');
    lab.order('configureReplication', { array: 'array:1', kind: 'scheduled', intervalMinutes: 240 });
    lab.world.vms[lab.vm].lastBackup = null;
    lab.wait(10 * MINUTE);
    lab.encrypt();
    return lab;
  };

  it('when its site is lost, then the plan fails the site over before it repairs it', () => {
    const lab = encrypted();
    lab.order('injectFault', { fault: { kind: 'siteLoss', site: 'site:1' } });
    lab.wait(5 * MINUTE);
    const { workLostMs } = lab.loss();
    expect(untrueCopies(lab.engine)).toEqual([]);
    expect(lab.steps()).toContain('Fail over to Site B: This loses 10 min of work.');
    lab.followPlan();
    expect([isServing(lab.world.vms[lab.vm]), lab.loss().workLostMs]).toEqual([true, workLostMs]);
  });

  it('when the link is cut, then the plan says why it does not repair it', () => {
    const lab = encrypted();
    lab.order('injectFault', { fault: { kind: 'siteLinkLoss', siteLink: 'siteLink:1' } });
    lab.wait(5 * MINUTE);
    expect(lab.steps()).toEqual([]);
    expect(lab.plan().outlook).toContain(
      'The step "Repair the WAN link" is left out, because it would destroy the clean copy of VM-WEB01.',
    );
  });
});

it.each(['checkpoint', 'backup'])(
  'given a clean %s, then the steps in the list make the machine available',
  (kind) => {
    const lab = open('three-nodes', 'VM-DC01');
    const { vm } = lab;
    lab.order('backUpVm', { vm });
    lab.wait(2 * HOUR);
    lab.order('createCheckpoint', { vm, checkpoint: 'Clean', description: '' });
    lab.wait(HOUR);
    lab.encrypt();
    const { copies } = answer(lab.engine, 'copies', { vm }) as CopyList;
    for (const { name, args } of copies.find((it) => it.kind === kind)!.steps) lab.order(name, args);
    lab.wait(2 * HOUR);
    expect(isServing(lab.world.vms[vm])).toBe(true);
  },
);

it('given three checkpoints that backups left behind, then the plan removes them all', () => {
  const lab = open('three-nodes', 'VM-SQL01');
  for (let i = 0; i < 3; i += 1) {
    expect(lab.order('injectFault', { fault: { kind: 'checkpointLeft', vm: lab.vm } }).ok).toBe(true);
    lab.wait(HOUR);
  }
  runRecoveryPlans(lab.engine);
  expect(lab.world.vms[lab.vm].checkpoints).toEqual([]);
});

it('given a destroyed array, then the report counts the work since the backup, and whole disks only without one', () => {
  const lab = open('three-nodes', 'VM-SQL01');
  lab.order('backUpVm', { vm: lab.vm });
  lab.wait(8 * HOUR + 10 * SECOND);
  const { array } = lab.world.luns[lab.world.vms[lab.vm].luns[0]];
  lab.world.arrays[array].dataLost = true;
  expect(lab.loss()).toEqual({ logs: 0, workLostMs: 8 * HOUR });
  expect(workLossOf(destroyedIn(lab.world), vmNamed(lab.engine, 'VM-RDS01')).missingDisks).toHaveLength(1);
});
