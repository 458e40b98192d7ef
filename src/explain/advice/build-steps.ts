/** The steps from bare hosts to a highly available virtual machine, and how far a datacenter has come. */
import type { JobKind } from '../../domain/actions/job-labels.ts';
import { lacks } from '../../domain/hosts/bare.ts';
import type { Host } from '../../domain/records/hardware.ts';
import { can } from '../../domain/versions.ts';
import type { Tables } from '../../store/datacenter-store.ts';

/** `next`: the action that continues the step, and its object; null if the step is done. */
type BuildStep = { label: string; next: { action: JobKind; on: Named | null } | null };

type Named = { id: string; name: string };

/** Once there is a cluster, the hosts that were left out of it no longer count. */
export const buildStepsOf = (tables: Tables): BuildStep[] => {
  const cluster = [...tables.clusters.values()].at(0);
  const hosts = [...tables.hosts.values()].filter((host) => host.cluster === (cluster?.id ?? null));
  const [luns, vms] = [[...tables.luns.values()], [...tables.vms.values()]];
  const step = (label: string, isDone: boolean, action: JobKind, on?: Named): BuildStep => ({
    label,
    next: isDone ? null : { action, on: on ?? null },
  });
  const onHosts = (label: string, action: JobKind, needsIt: (host: Host) => boolean) =>
    step(label, !hosts.some(needsIt), action, hosts.find(needsIt));
  const hasWitness = Boolean(cluster?.witness);
  const forMachines = luns.filter(({ witness }) => !witness).toSorted((a, b) => b.sizeMB - a.sizeMB);
  const [blank, unprotected] = [luns.find((lun) => lun.blank), vms.find(({ group }) => group === null)];
  const hasVolumes = can(hosts[0]?.os, 'sharedVolumes');
  return [
    onHosts(
      'Install features',
      'installFeatures',
      (host) => lacks(host, 'clustering') || lacks(host, 'multipath'),
    ),
    onHosts('Create virtual switches', 'createVirtualSwitch', (host) => lacks(host, 'switch')),
    hosts.some(({ fabric }) => fabric.startsWith('iscsi')) &&
      onHosts(
        'Connect iSCSI',
        'connectIscsi',
        (host) => lacks(host, 'claim') || host.nics.some(({ session }) => session),
      ),
    step('Create a witness LUN and a data LUN', forMachines.length >= (hasWitness ? 1 : 2), 'createLun'),
    step('Format the disks', luns.length > 0 && !blank, 'prepareDisk', blank),
    step(
      'Validate and create the cluster',
      cluster !== undefined || hosts.some(({ newCluster }) => newCluster),
      'createCluster',
    ),
    (hosts.length % 2 === 0 || can(hosts[0].os, 'dynamicQuorum')) &&
      step('Add a witness', hasWitness, 'changeQuorum', cluster),
    hasVolumes && step('Add a shared volume', Boolean(cluster?.volumes.length), 'presentLun', forMachines[0]),
    step(
      'Add a highly available machine',
      vms.some(({ group }) => group !== null),
      unprotected ? 'makeHighlyAvailable' : 'createVm',
      unprotected,
    ),
  ].filter((it) => it !== false);
};
