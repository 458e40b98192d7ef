/** The effects of active faults on hypervisors, virtual machines and the directory, for the list of problems. */
import type { ServerId } from '../../../simulation/domain/ids.ts';
import type { ServerRole } from '../../../simulation/domain/records/hardware.ts';
import type { Tables } from '../../store/datacenter-store.ts';
import type { DirectoryFaults } from '../../../simulation/domain/faults/directory-faults.ts';
import type { HyperVFaults } from '../../../simulation/domain/faults/hyperv-faults.ts';
import type { Vm } from '../../../simulation/domain/records/virtual-machines.ts';
import { can } from '../../../simulation/domain/versions/versions.ts';
import { formatMB } from '../../../lib/format/format.ts';
import type { FaultEffects } from './problem.ts';
import { withDetail } from '../../../simulation/domain/diagnosis/predicate.ts';
import type { QuietFaults } from '../../../simulation/domain/faults/quiet-faults.ts';
import { quietPredicate } from '../../../simulation/domain/diagnosis/warning-kinds/quiet.ts';

/** Whether the cluster is monitoring the guest's heartbeat (from 2008 R2 on). */
const isWatched = (vm: Vm | undefined): boolean => vm?.checkHeartbeat === true && vm.silentSince !== null;

export const hyperVEffects: FaultEffects<HyperVFaults> = {
  hostMemoryPressure: ({ megabytes }) => ({
    severity: 'warning',
    text: `has ${formatMB(megabytes)} less memory for virtual machines because other programs are using it`,
  }),
  appCrash: ({ vm }, { tables }) =>
    tables.vms.get(vm)?.phase.kind === 'running'
      ? { severity: 'serious', text: 'is running, but its application has stopped' }
      : null,
  guestHang: ({ vm }, { tables }) => ({
    severity: 'serious',
    ...(isWatched(tables.vms.get(vm))
      ? withDetail('does not respond', 'the cluster notices that after a minute without a heartbeat')
      : { text: `does not respond${tables.vms.get(vm)?.group ? ', and the cluster does not notice' : ''}` }),
  }),
};

/** These effects use the same wording as their warnings. */
export const quietEffects: FaultEffects<QuietFaults> = {
  arraySlow: (it) => ({ severity: 'warning', ...quietPredicate({ ...it, kind: 'slowArray' }) }),
  hostSlow: (it) => ({ severity: 'warning', ...quietPredicate({ ...it, kind: 'slowHost' }) }),
  liveMigrationRefused: ({ host, cause }) => ({
    severity: 'warning',
    ...quietPredicate({ kind: 'refusesLive', host, why: cause }),
  }),
};

/**
 * Adds the consequence if no other server has this role. Hosts use only the datacenter's servers, not every virtual
 * machine that runs such an application.
 */
const withResult = (text: string, result: string, { servers }: Tables, server: ServerId, role: ServerRole) =>
  [...servers.values()].some(({ id, roles }) => id !== server && roles.includes(role))
    ? { text }
    : withDetail(text, `the hosts are set to use only this one, so ${result}`);

export const directoryEffects: FaultEffects<DirectoryFaults> = {
  dcDown: ({ server }, { tables }) => {
    const text = 'no longer works as a domain controller';
    const waiting = [...tables.clusters.values()].find(({ os }) => !can(os, 'startsWithoutDirectory'));
    return {
      severity: 'warning',
      ...(waiting
        ? withResult(text, `a node that restarts cannot rejoin ${waiting.name}`, tables, server, 'directory')
        : { text }),
    };
  },
  dnsDown: ({ server }, { tables }) => ({
    severity: 'warning',
    ...withResult(
      'no longer works as a DNS server',
      'clusters cannot register their names',
      tables,
      server,
      'dns',
    ),
  }),
};
