/** Finds the periods in which an administrator had taken a host out of service. */
import type { SimEvent, SimEventName } from '../../domain/events.ts';
import type { HostId } from '../../domain/ids.ts';
import type { World } from '../kernel/world.ts';

type Why = 'off' | 'paused' | 'maintenance' | 'evicted';

/** `end` is missing while the absence lasts. */
export type Absence = { host: HostId; why: Why; begin: SimEvent; end?: SimEvent };

const BEGINS: Partial<Record<SimEventName, Why>> = {
  hostShuttingDown: 'off',
  nodePaused: 'paused',
  maintenanceModeStarted: 'maintenance',
  nodeEvicted: 'evicted',
};

const ENDS: Partial<Record<SimEventName, Why>> = {
  hostStarted: 'off',
  hostBooted: 'off',
  nodeResumed: 'paused',
  maintenanceModeStopped: 'maintenance',
  nodeAdded: 'evicted',
};

export const changesAbsence = ({ kind }: SimEvent): boolean => kind in BEGINS || kind in ENDS;

const lasts = ({ hosts, nodes }: World, { host, why }: Absence): boolean => {
  const { power, node, maintenance } = hosts[host];
  return {
    off: power.kind !== 'on',
    paused: node !== null && nodes[node].paused,
    maintenance: Boolean(maintenance),
    evicted: node === null,
  }[why];
};

/** Omits absences whose end event has been trimmed from the history, and those of removed hosts. */
export const absencesIn = (world: World, events: readonly SimEvent[]): Absence[] => {
  const [over, open] = [[] as Absence[], new Map<string, Absence>()];
  const evicted = new Map<unknown, HostId | undefined>(
    events.flatMap(({ kind, data, ids }) =>
      kind === 'nodeEvicted' ? [[data!.node, ids.host] as const] : [],
    ),
  );
  for (const event of events.filter(changesAbsence)) {
    const host = event.ids.host ?? world.nodes[event.ids.node!]?.host ?? evicted.get(event.ids.node);
    if (!Object.hasOwn(world.hosts, host)) continue;
    const [why, endsKey] = [BEGINS[event.kind], `${host} ${ENDS[event.kind]}`];
    const ended = open.get(endsKey);
    if (why) open.set(`${host} ${why}`, { host, why, begin: event });
    if (ended) over.push({ ...ended, end: event });
    open.delete(endsKey);
  }
  return [...over, ...[...open.values()].filter((it) => lasts(world, it))];
};
