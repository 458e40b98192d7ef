/** Planted bugs in virtual machines, the resources that they use and their saved data. */
import type { HostId, VmId } from '../../../simulation/domain/ids.ts';
import type { Vm, VmPhase } from '../../../simulation/domain/records/virtual-machines.ts';
import type { Ctx } from '../../../simulation/engine/kernel/context.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { always, idle } from '../switches/off.ts';
import { aMinute, breach, type Breach, first, healed, inject, lose, runAction } from './breach.ts';

const migrate = first(runAction('quickMigrate', { vm: 'vm:1', to: 'host:2' }), aMinute, aMinute);

export const MACHINE_BREACHES: readonly Breach[] = [
  breach(
    'I-01',
    'a host counts a machine whose memory it has given back',
    ['hyperv/virtual-machine.ts', 'setPhase'],
    (real) =>
      (ctx, id, phase, ...rest) => {
        real(ctx, id, phase, ...rest);
        if ((phase as VmPhase).kind === 'saved') (ctx as Ctx).edit('hosts', 'host:1').vms.push(id as VmId);
      },
    first(runAction('saveVm', { vm: 'vm:1' }), aMinute),
  ),
  breach(
    'I-38',
    'a machine is connected wherever it arrives',
    ['hardware/network.ts', 'reachesGuest'],
    always(true),
    first(inject({ kind: 'virtualNetworkMissing', host: 'host:2' }), migrate),
  ),
  breach(
    'I-39',
    'a node is taken for an ESX host',
    ['manage/vmware/build.ts', 'groupEsxHosts'],
    (real) => (world, hosts) => {
      const groups = real(world, hosts);
      (world as World).hosts['host:1'].esx = (world as World).hosts[(hosts as HostId[])[0]].esx;
      return groups;
    },
    runAction('addVirtualCenter', { name: 'VC', version: '3.5', hosts: 1, vms: 0 }),
  ),
  breach(
    'I-07',
    'memory is read where it was written',
    ['hyperv/saved-state.ts', 'startRestore'],
    (real) => (ctx, vm, _, from, cause) => real(ctx, vm, (vm as Vm).lastHost, from, cause),
    migrate,
    {
      but: ({ arrays }) => {
        for (const lun of arrays[0]!.luns) if (lun.name.startsWith('LUN')) lun.kind = 'cluster-file-system';
      },
    },
  ),
  breach(
    'I-18',
    'memory is not looked at before a start',
    ['hardware/free-memory.ts', 'freeMemoryMB'],
    always(1_000_000),
    first(lose(1), aMinute),
    { nodes: 2, hostRamMB: 8_192, ramMB: 4_096 },
  ),
  breach(
    'I-19',
    'what a machine had in memory is taken for saved when it dies',
    ['hyperv/virtual-machine.ts', 'setPhase'],
    (real) =>
      (ctx, id, phase, ...rest) => {
        const { phase: before, luns } = (ctx as Ctx).world.vms[id as VmId]!;
        const died = before.kind === 'running' && (phase as VmPhase).kind === 'off';
        const { cpu } = (ctx as Ctx).world.hosts['host:1' as HostId]!;
        const since = (ctx as Ctx).world.now;
        const kept = died && { kind: 'saved', since, lun: luns[0], cpu, guest: before.guest };
        return real(ctx, id, kept || phase, ...rest);
      },
    first(lose(1), aMinute),
  ),
  breach(
    'I-20',
    'a saved state forgets whose processor it needs',
    ['hyperv/saved-state.ts', 'saved'],
    (real) => (ctx, ids) => {
      real(ctx, ids);
      const { phase, startedOn } = (ctx as Ctx).edit('vms', (ids as { vm: VmId }).vm);
      if (phase.kind !== 'saved') return;
      phase.cpu.vendor = 'AMD';
      startedOn.vendor = 'AMD';
    },
    migrate,
    {
      but: ({ hosts }) => {
        for (const host of hosts) if (host.name !== 'NODE1') host.cpu = { vendor: 'AMD', family: 'Opteron' };
      },
    },
  ),
  breach(
    'I-21',
    'nobody looks at a machine that failed',
    ['hyperv/health.ts', 'looksAlive'],
    idle,
    first(inject({ kind: 'vmWorkerCrash', vm: 'vm:1' }), aMinute),
  ),
  breach(
    'I-26',
    'an order that is refused leaves a note behind',
    ['checks/vm-checks.ts', 'checkCanShutDown'],
    (real) => (world, id) => {
      const refusal = real(world, id);
      if (refusal !== null)
        (world as Ctx['world'] as never as { vms: Record<string, { lastFact: number }> }).vms[
          id as VmId
        ]!.lastFact = -1;
      return refusal;
    },
    runAction('shutDownVm', { vm: 'vm:1' }),
    { vm: () => ({ integrationServices: false }) },
  ),
  breach(
    'L-10',
    'a quick migration does not hear that it has ended',
    ['hyperv/quick-migration.ts', 'updateMigration'],
    idle,
    first(migrate, healed),
  ),
];
