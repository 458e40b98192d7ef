/** Records what may keep VMware HA from restarting machines although it is on. None of this applies to Hyper-V. */
import type { ConversionContext } from './machines.ts';
import type { DatacenterPart } from './parts.ts';

export const showHaLimits = (
  { name: cluster, group, hosts, placed }: DatacenterPart,
  { notes }: ConversionContext,
): void => {
  const running = placed.flatMap(({ machine }) => (machine.state === 'running' ? machine : []));
  const able = hosts.filter(({ isOn, isPaused }) => isOn && !isPaused).length;
  const lost = Math.min(able, group.cluster?.hostCount ?? able) - (group.cluster?.effectiveHosts ?? able);
  // Without the maintenance column, `lost` includes hosts in maintenance, which take no machines either.
  if (lost > 0) notes.show({ topic: 'disconnected', cluster, count: lost });
  for (const { name, source } of running)
    if (source.isConnected === false) notes.show({ topic: 'disconnected', cluster, vms: [name] });
  if (group.cluster?.hostMonitoring === false) {
    notes.show({ topic: 'monitoring-off', cluster });
    notes.find('monitoring-off', cluster);
    return;
  }
  const restarted = running.filter(({ isClustered, source }) => isClustered && source.priority !== 'none');
  for (const { name, source } of restarted)
    if (source.isProtected === false) notes.show({ topic: 'unprotected', cluster, vms: [name] });
  // An advanced option, which no export includes, decides whether HA breaks an anti-affinity rule (vSphere
  // Availability, "vSphere HA and DRS Affinity Rules").
  const members = restarted.flatMap(({ name, source }) =>
    source.antiAffinity.map((rule) => ({ rule, name })),
  );
  for (const own of Map.groupBy(members, ({ rule }) => rule).values())
    if (able > 1 && own.length >= able)
      notes.show({ topic: 'kept-apart', cluster, vms: own.map(({ name }) => name) });
};
