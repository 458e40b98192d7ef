import { expect, it } from 'vitest';
import type { ClusterOs } from '../../../../simulation/domain/versions/cluster-os.ts';
import { accepted, kill } from '../../../../simulation/engine/testing/run.ts';
import { openConsole } from '../../faults/testing/console.tsx';
import { movedAway } from '../../../../simulation/domain/machines/moved-away.ts';

/** Four nodes; vm:2 and vm:6 run on host:2. */
const opened = (os: ClusterOs = '2008') => {
  const { engine, store, runUntil } = openConsole({ nodes: 4, vmsPerNode: 2, os });
  const awayLater = () => {
    runUntil(engine.world.now + 600_000);
    return movedAway('host:2', store.getState());
  };
  return { engine, awayLater };
};

it('given a failover and a repair, then the machines of the node are away until an administrator moves them', () => {
  const { engine, awayLater } = opened();
  const cut = kill(engine, 'NODE2');
  awayLater();
  accepted(engine, 'healFault', cut);
  expect(awayLater()).toEqual(['vm:2', 'vm:6']);
  accepted(engine, 'quickMigrate', { vm: 'vm:2', to: 'host:2' });
  expect(awayLater()).toEqual(['vm:6']);
  const { lastHost } = engine.world.vms['vm:6'];
  accepted(engine, 'quickMigrate', { vm: 'vm:6', to: lastHost === 'host:1' ? 'host:3' : 'host:1' });
  expect(awayLater()).toEqual([]);
});

it('given a restart of the host, then its machines are away until an administrator moves their groups', () => {
  const { engine, awayLater } = opened();
  accepted(engine, 'restartHost', { host: 'host:2' });
  expect(awayLater()).toEqual(['vm:2', 'vm:6']);
  const { lastHost, group } = engine.world.vms['vm:6'];
  accepted(engine, 'moveGroup', { group: group!, to: lastHost === 'host:1' ? 'host:3' : 'host:1' });
  expect(awayLater()).toEqual(['vm:2']);
});

it('given a machine that was migrated for no such reason, or the failure of another node, then none is away', () => {
  const { engine, awayLater } = opened();
  accepted(engine, 'quickMigrate', { vm: 'vm:2', to: 'host:1' });
  kill(engine, 'NODE3');
  expect(awayLater()).toEqual([]);
});

it.each(['shutDownHost', 'restartHost'] as const)(
  'given that %s drained the host, then its machines are away until an administrator moves them',
  (command) => {
    const { engine, awayLater } = opened('2025');
    accepted(engine, command, { host: 'host:2' });
    awayLater();
    if (command === 'shutDownHost') accepted(engine, 'startHost', { host: 'host:2' });
    expect(awayLater()).toEqual(['vm:2', 'vm:6']);
    accepted(engine, 'liveMigrate', { vm: 'vm:2', to: 'host:2' });
    expect(awayLater()).toEqual(['vm:6']);
    accepted(engine, 'liveMigrate', { vm: 'vm:2', to: 'host:1' });
    expect(awayLater()).toEqual(['vm:6']);
  },
);
