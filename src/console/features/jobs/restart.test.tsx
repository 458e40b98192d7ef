/** Jobs that failed: each names what went wrong first, and can be restarted only where the datacenter would accept it. */
import { cleanup } from '@testing-library/react';
import { afterEach, describe, expect, it, vi } from 'vitest';
import type { CommandArgs, CommandName } from '../../../api/contract/commands.ts';
import type { RunAction } from '../../api-hooks/run-action.tsx';
import type { ClusterOs } from '../../../simulation/domain/versions/cluster-os.ts';
import type { SimEventName } from '../../../simulation/domain/events.ts';
import type { Fault } from '../../../simulation/domain/faults.ts';
import { accepted } from '../../../simulation/engine/testing/run.ts';
import { answered } from '../../view-models/testing/answered.ts';
import { jobRows } from '../../store/selectors/job-rows.ts';
import { openConsole } from '../faults/testing/console.tsx';
import { jobActions } from './job-actions.ts';

afterEach(cleanup);

const LABELS = {
  ready: 'Restart job',
  impossible: 'Restart job',
  form: 'Restart job…',
  elsewhere: 'Restart with another target…',
};

type Command = { [N in CommandName]: [name: N, args: CommandArgs[N]] }[CommandName];
type Row = {
  given: string;
  os?: ClusterOs;
  command: Command;
  /** Happens so many milliseconds after the command. */
  fault: Fault;
  afterMs: number;
  /** The fault is healed ten minutes later, and ten more minutes pass. */
  healed?: true;
  /** The facts that the error consists of: what ended the job, and what went wrong first. */
  error: [fact: SimEventName, cause: SimEventName | null];
  restart: keyof typeof LABELS;
};

const killed = (host: 'host:1' | 'host:2'): Fault => ({ kind: 'nodePowerLoss', host });
const quick: Command = ['quickMigrate', { vm: 'vm:1', to: 'host:2' }];
const live: Command = ['liveMigrate', { vm: 'vm:1', to: 'host:2' }];

/** VM01 runs on NODE1 of three nodes. */
const ROWS: readonly Row[] = [
  {
    given: 'a quick migration whose target loses power before the virtual machine is there',
    command: quick,
    fault: killed('host:2'),
    afterMs: 3_000,
    error: ['migrationFailed', 'hostPowerLost'],
    restart: 'elsewhere',
  },
  {
    given: 'a quick migration whose target loses power and has it again',
    command: quick,
    fault: killed('host:2'),
    afterMs: 3_000,
    healed: true,
    error: ['migrationFailed', 'hostPowerLost'],
    restart: 'ready',
  },
  {
    given: 'a quick migration whose target loses power while it restores the virtual machine',
    command: quick,
    fault: killed('host:2'),
    afterMs: 25_000,
    error: ['migrationFailed', 'hostPowerLost'],
    restart: 'elsewhere',
  },
  {
    given:
      'a quick migration whose source loses power, so that the cluster restarts the virtual machine on the target',
    command: quick,
    fault: killed('host:1'),
    afterMs: 3_000,
    error: ['migrationFailed', 'hostPowerLost'],
    restart: 'impossible',
  },
  {
    given: 'a live migration whose target loses power',
    os: '2008R2',
    command: live,
    fault: killed('host:2'),
    afterMs: 3_000,
    error: ['liveMigrationFailed', 'hostPowerLost'],
    restart: 'elsewhere',
  },
  {
    given: 'a quick migration of a virtual machine whose worker process crashes',
    command: quick,
    fault: { kind: 'vmWorkerCrash', vm: 'vm:1' },
    afterMs: 3_000,
    error: ['migrationFailed', 'vmWorkerCrashed'],
    restart: 'impossible',
  },
  {
    given: 'an evacuation of a node that stops with an error and restarts',
    command: ['evacuateNode', { host: 'host:1' }],
    fault: { kind: 'blueScreen', host: 'host:1' },
    afterMs: 1_000,
    error: ['hostStopError', null],
    restart: 'ready',
  },
  {
    given: 'a quick migration of a virtual machine whose LUN is lost',
    command: quick,
    fault: { kind: 'lunLost', lun: 'lun:2' },
    afterMs: 3_000,
    error: ['migrationFailed', 'lunFrozen'],
    restart: 'impossible',
  },
  {
    given: 'a virtual machine that is being saved when its host stops with an error',
    command: ['saveVm', { vm: 'vm:1' }],
    fault: { kind: 'blueScreen', host: 'host:1' },
    afterMs: 1_000,
    error: ['vmDied', 'hostStopError'],
    restart: 'impossible',
  },
  {
    given: 'a virtual machine that is being saved when its worker process crashes',
    command: ['saveVm', { vm: 'vm:1' }],
    fault: { kind: 'vmWorkerCrash', vm: 'vm:1' },
    afterMs: 1_000,
    error: ['vmWorkerCrashed', null],
    restart: 'impossible',
  },
  {
    given: 'a checkpoint, which has settings',
    command: ['createCheckpoint', { vm: 'vm:1', checkpoint: 'Before', description: '' }],
    fault: killed('host:1'),
    afterMs: 1_000,
    error: ['checkpointFailed', 'hostPowerLost'],
    restart: 'form',
  },
  {
    given: 'an evacuation of a node that loses power',
    command: ['evacuateNode', { host: 'host:1' }],
    fault: killed('host:1'),
    afterMs: 1_000,
    error: ['hostPowerLost', null],
    restart: 'impossible',
  },
  {
    given: 'a cluster service that is being stopped when its node loses power',
    command: ['stopClusterService', { host: 'host:1' }],
    fault: killed('host:1'),
    afterMs: 1_000,
    error: ['hostPowerLost', null],
    restart: 'impossible',
  },
];

const MINUTE = 60_000;

const failed = ({ os = '2008', command: [name, args], fault, afterMs, healed }: Row) => {
  const { engine, store, show, runUntil } = openConsole({ nodes: 3, vmsPerNode: 1, os });
  const { job } = accepted(engine, name, args as never) as { job: string };
  runUntil(afterMs);
  const { fault: id } = accepted(engine, 'injectFault', { fault });
  show();
  runUntil(10 * MINUTE);
  if (healed) accepted(engine, 'healFault', { fault: id! });
  runUntil(20 * MINUTE);
  const row = jobRows(store).find((one) => one.id === job)!;
  const runAction: RunAction = async (command, given) => Boolean(accepted(engine, command, given as never));
  const callbacks = {
    goTo: vi.fn<() => void>(),
    onCommand: vi.fn<(name: string, on: string | null) => void>(),
  };
  const actions = jobActions(row, {
    tables: store.getState().tables,
    runAction,
    callbacks,
    readOnly: undefined,
  });
  return { engine, row, callbacks, again: answered(engine, actions).find((one) => one.id === 'restart')! };
};

describe('a job that failed', () => {
  it.each(ROWS)('given $given, then it names $error and its restart is $restart', (given) => {
    const { row, again } = failed(given);
    expect([row.state, row.error?.fact?.kind, row.error?.cause?.kind ?? null]).toEqual([
      'failed',
      ...given.error,
    ]);
    expect(again.label.replace('…', '')).toBe(LABELS[given.restart].replace('…', ''));
    expect(again.disabled ?? 'enabled').toMatch(
      given.restart === 'impossible' ? /^[A-Z].*[^ ]\.$/ : /^enabled$/,
    );
  });

  it.each(ROWS.filter(({ restart }) => restart === 'form' || restart === 'elsewhere'))(
    'given $given, when it is restarted, then the form of its command opens',
    (given) => {
      const { row, callbacks, again } = failed(given);
      again.run!();
      expect(callbacks.onCommand).toHaveBeenCalledWith(
        given.command[0],
        given.restart === 'form' ? row.id : 'vm:1',
      );
    },
  );

  it.each(ROWS.filter(({ restart }) => restart === 'ready'))(
    'given $given, when it is restarted, then the datacenter accepts it',
    (given) => {
      const { engine, again } = failed(given);
      again.run!();
      expect(Object.keys(engine.world.jobs)).toHaveLength(2);
    },
  );
});
