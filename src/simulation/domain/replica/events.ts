/** Events about Hyper-V Replica. Microsoft documents no event IDs for a required resynchronization or for failovers. */
import type { SimEventInfo } from '../events.ts';

const ofVm = (level: SimEventInfo['level'], text: string) => ({ area: 'vm', level, text }) as const;
const logged = (level: SimEventInfo['level'], text: string, id: number) =>
  ({ ...ofVm(level, text), event: { id, log: 'Hyper-V-VMMS' } }) as const;

export const replicaEvents = {
  // R-1800, R-1801
  replicaServerChanged: { area: 'group', level: 'info', text: '{server} {what}' },
  // R-1800, R-1804, R-1810
  replicaChanged: ofVm('info', 'the replication of {vm} {what}'),
  // R-1804
  replicaCopying: ofVm('info', '{megabytes} MB of {vm} are being copied to its replica on {host}'),
  // R-1804, R-1809
  replicaCopied: ofVm('info', 'the replica of {vm} on {host} has a complete copy'),
  // R-1806
  replicaInterrupted: logged('error', '{vm} could not be replicated: {why}', 32022),
  // R-1806
  replicaRetries: logged('warning', 'the replication of {vm} will be retried', 32315),
  // R-1806
  replicaSuspended: ofVm('warning', 'the replication of {vm} was suspended'),
  // R-1823
  replicaStopped: logged(
    'error',
    'the replication of {vm} stopped with an error, and will not be retried',
    32086,
  ),
  // R-1822
  replicaLogsGrew: {
    area: 'disk',
    level: 'warning',
    text: 'replication logs that wait to be sent grew on {lun}: {freeMB} MB free',
  },
  // R-1807
  replicaFallsBehind: ofVm('warning', 'the replica of {vm} is falling behind'),
  // R-1808
  replicaNeedsResync: ofVm('error', 'the replica of {vm} needs a resynchronization: {why}'),
  // R-1809
  replicaComparing: logged(
    'info',
    'the comparison of {vm} with its replica began, which takes {time}',
    29242,
  ),
  // R-1809
  replicaCompared: logged('info', '{vm} was compared with its replica: {megabytes} MB differ', 29244),
  // R-1810, R-1812
  replicaFailed: logged('error', 'the {what} of {vm} failed: {why}', 33680),
  // R-1811
  replicaTested: ofVm('info', '{vm} was created on {host} for a test failover, without a network'),
  // R-1812
  replicaPrepared: ofVm('info', '{vm} was prepared for a planned failover: its replica has every write'),
  // R-1812, R-1813
  replicaFailedOver: ofVm('warning', '{vm} was failed over to its replica on {host}, which lost {lost}'),
  // R-1813
  replicaFailoverChanged: ofVm('info', 'the failover of {vm} was {what}'),
  // R-1813
  formerPrimaryRuns: ofVm('critical', 'the former primary of {vm} is running on {host}, with its own data'),
  // R-1813
  formerPrimaryStopped: ofVm('info', 'the former primary of {vm} stopped'),
  // R-1813
  formerPrimaryContinues: ofVm('info', '{vm} kept running on {host}, and is the primary again'),
  // R-1815
  replicaAddressed: ofVm('info', 'the guest of {vm} registered its failover address {address} in DNS'),
  // R-1816
  replicaRisksRollback: ofVm(
    'critical',
    'the domain controller {vm} is older than 2012, and risks a USN rollback',
  ),
} as const satisfies Record<string, SimEventInfo>;
