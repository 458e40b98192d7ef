/** The times in which an administrator had taken a host out of service. */
import type { Fact, FactName } from '../../domain/facts.ts';
import type { HostId } from '../../domain/ids.ts';
import type { World } from '../kernel/world.ts';

type Why = 'off' | 'paused' | 'maintenance' | 'evicted';

/** `end` is missing while it lasts. */
export type Absence = { host: HostId; why: Why; begin: Fact; end?: Fact };

const BEGINS: Partial<Record<FactName, Why>> = {
  hostShuttingDown: 'off',
  nodePaused: 'paused',
  maintenanceModeStarted: 'maintenance',
  nodeEvicted: 'evicted',
};

const ENDS: Partial<Record<FactName, Why>> = {
  hostStarted: 'off',
  hostBooted: 'off',
  nodeResumed: 'paused',
  maintenanceModeStopped: 'maintenance',
  nodeAdded: 'evicted',
};

export const changesAbsence = ({ kind }: Fact): boolean => kind in BEGINS || kind in ENDS;

const lasts = ({ hosts, nodes }: World, { host, why }: Absence): boolean => {
  const { power, node, maintenance } = hosts[host];
  return {
    off: power.kind !== 'on',
    paused: node !== null && nodes[node].paused,
    maintenance: Boolean(maintenance),
    evicted: node === null,
  }[why];
};

/** An absence whose end is forgotten is left out, and so is a host that was removed. */
export const absencesIn = (world: World, facts: readonly Fact[]): Absence[] => {
  const [over, open] = [[] as Absence[], new Map<string, Absence>()];
  const evicted = new Map<unknown, HostId | undefined>(
    facts.flatMap(({ kind, data, ids }) => (kind === 'nodeEvicted' ? [[data!.node, ids.host] as const] : [])),
  );
  for (const fact of facts.filter(changesAbsence)) {
    const host = fact.ids.host ?? world.nodes[fact.ids.node!]?.host ?? evicted.get(fact.ids.node);
    if (!Object.hasOwn(world.hosts, host)) continue;
    const [why, endsKey] = [BEGINS[fact.kind], `${host} ${ENDS[fact.kind]}`];
    const ended = open.get(endsKey);
    if (why) open.set(`${host} ${why}`, { host, why, begin: fact });
    if (ended) over.push({ ...ended, end: fact });
    open.delete(endsKey);
  }
  return [...over, ...[...open.values()].filter((it) => lasts(world, it))];
};
