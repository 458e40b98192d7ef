/** Replaces each power loss with a planned evacuation. This changes the actions, not the datacenter. */
import type { HostId } from '../../domain/ids.ts';
import type { Scenario } from '../../domain/scenario.ts';
import type { World } from '../../engine/kernel/world.ts';
import type { JournalEntry } from '../../protocol/commands.ts';

/** Returns the hosts without power among those that start as cluster nodes. */
export const nodesWithoutPower = ({ faults, hosts }: World, { clusters }: Scenario): HostId[] =>
  Object.values(faults)
    .flatMap(({ fault }) => (fault.kind === 'nodePowerLoss' ? fault.host : []))
    .filter((host) => clusters.some(({ nodes }) => nodes.includes(hosts[host].name)));

/** Returns the replacement for an action, given the nodes without power before and after it; null to keep the action. */
export const asPlanned = (entry: JournalEntry, before: HostId[], after: HostId[]) => {
  const each = (name: 'evacuateNode' | 'resumeNode', hosts: HostId[], except: HostId[]) =>
    hosts
      .filter((host) => !except.includes(host))
      .map((host): JournalEntry => ({ at: entry.at, name, args: { host } }));
  const planned = [...each('evacuateNode', after, before), ...each('resumeNode', before, after)];
  if (planned.length === 0) return null;
  return ({ faults }: World): JournalEntry[] =>
    entry.name === 'healEverything' && Object.keys(faults).length > 0 ? [entry, ...planned] : planned;
};
