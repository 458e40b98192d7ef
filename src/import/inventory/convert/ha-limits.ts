/** What may keep VMware HA from restarting machines although it is on. None of it holds on Hyper-V. */
import type { Context } from './machines.ts';
import type { Part } from './parts.ts';

export const showHaLimits = ({ name: cluster, group, hosts, placed }: Part, { notes }: Context): void => {
  const running = placed.flatMap(({ machine }) => (machine.state === 'running' ? machine : []));
  const able = hosts.filter(({ isOn, isPaused }) => isOn && !isPaused).length;
  const lost = Math.min(able, group.cluster?.hostCount ?? able) - (group.cluster?.effectiveHosts ?? able);
  // Without the column for maintenance, a host in maintenance is among them, and takes no machines either.
  if (lost > 0) notes.show({ topic: 'disconnected', cluster, count: lost });
  for (const { name, given } of running)
    if (given.isConnected === false) notes.show({ topic: 'disconnected', cluster, vms: [name] });
  if (group.cluster?.hostMonitoring === false) {
    notes.show({ topic: 'monitoring-off', cluster });
    notes.find('monitoring-off', cluster);
    return;
  }
  const restarted = running.filter(({ isClustered, given }) => isClustered && given.priority !== 'none');
  for (const { name, given } of restarted)
    if (given.isProtected === false) notes.show({ topic: 'unprotected', cluster, vms: [name] });
  // An advanced option, which no export has, decides whether HA breaks such a rule (vSphere Availability, "vSphere HA
  // and DRS Affinity Rules").
  const members = restarted.flatMap(({ name, given }) => given.antiAffinity.map((rule) => ({ rule, name })));
  for (const own of Map.groupBy(members, ({ rule }) => rule).values())
    if (able > 1 && own.length >= able)
      notes.show({ topic: 'kept-apart', cluster, vms: own.map(({ name }) => name) });
};
