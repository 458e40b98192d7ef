/** Which actions a host allows at the moment. For the others, the reason is the text with which they would be refused. */
import { DEFAULT_OS, OS_NAMES } from '../../domain/cluster-os.ts';
import type { Cluster } from '../../domain/records/failover-cluster.ts';
import type { HostRow } from '../../store/host-rows.ts';
import { refusalText, type Refusal, type RefusalCode } from '../../domain/refusals.ts';
import { reasonAndNext } from '../../domain/refusals/refusal-info.ts';
import { can } from '../../domain/versions.ts';
import { esxOffers } from './esx-offers.ts';

export type HostOffers = Record<
  | 'pause'
  | 'resume'
  | 'bringBack'
  | 'shutDown'
  | 'restart'
  | 'start'
  | 'evacuate'
  | 'maintain'
  | 'serve'
  | 'plan'
  | 'evict'
  | 'force'
  | 'reserves'
  | 'adapter'
  | 'placement'
  | 'regroup'
  | 'remove'
  | 'credentials'
  | 'kill'
  | 'heal',
  string | undefined
>;

const refused = (because: RefusalCode, facts: Refusal['facts']): string =>
  refusalText({ ok: false, because, field: 'host', facts }).reason;

const nodeIs = (wanted: 'Up' | 'Paused', because: RefusalCode, { name, node }: HostRow) => {
  if (node === null) return refused('not-a-node', { host: name });
  return node === wanted ? undefined : refused(because, { host: name, state: node });
};

const notOn = ({ name, power, powerWord }: HostRow): string | undefined =>
  power === 'on' ? undefined : refused('host-not-on', { host: name, state: powerWord });

export const noPause = (host: HostRow): string | undefined => nodeIs('Up', 'node-not-up', host);

const noHeal = ({ name, power }: HostRow): string => {
  if (power === 'booting') return `${name} already has power and is starting.`;
  return power === 'off'
    ? `${name} has power, but is shut down. Start the host.`
    : `${name} already has power.`;
};

const noEvict = ({ name, node }: HostRow, cluster: Cluster | undefined): string | undefined => {
  if (node === null || !cluster) return refused('not-a-node', { host: name });
  if (cluster.component === null)
    return `${cluster.name} is down. Its configuration cannot be changed until it has quorum.`;
  return cluster.nodes.length === 1 ? refused('only-node', { host: name, cluster: cluster.name }) : undefined;
};

/** Why quorum cannot be forced on this host, or undefined if it can. */
const noForce = (host: HostRow, cluster: Cluster | undefined): string | undefined => {
  const { name, node } = host;
  if (node === null || !cluster) return refused('not-a-node', { host: name });
  if (cluster.component !== null) return `${cluster.name} has quorum, so forcing quorum is not necessary.`;
  return notOn(host);
};

export const noEvacuation = ({ name, node, maintenance, evacuating }: HostRow): string | undefined => {
  if (node === null) return refused('not-a-node', { host: name });
  if (maintenance === 'starting') return refused('maintenance-mode-starts', { host: name });
  if (evacuating) return refused('node-evacuating', { host: name });
  return node === 'Up' || node === 'Paused' ? undefined : refused('node-not-up', { host: name, state: node });
};

export const noMaintenance = (host: HostRow): string | undefined => {
  const { name, maintenance, evacuating } = host;
  if (maintenance === 'on') return refused('in-maintenance-mode', { host: name });
  if (maintenance === 'starting') return refused('maintenance-mode-starts', { host: name });
  if (evacuating) return refused('node-evacuating', { host: name });
  return notOn(host);
};

const noService = ({ name, maintenance }: HostRow): string | undefined => {
  if (maintenance === 'starting') return refused('maintenance-mode-starts', { host: name });
  return maintenance === 'on' ? undefined : refused('not-in-maintenance-mode', { host: name });
};

const noPlan = (host: HostRow, cluster: Cluster | undefined): string | undefined => {
  const { name, os } = host;
  if (!can(cluster?.os ?? os, 'coreParking'))
    return refused('no-core-parking', { host: name, os: OS_NAMES[DEFAULT_OS] });
  return notOn(host);
};

const noBringingBack = ({ name, node }: HostRow, away: number): string | undefined => {
  if (node === 'Paused') return `${name} is paused. Resume it first.`;
  if (node !== 'Up') return nodeIs('Up', 'node-not-up', { name, node } as HostRow);
  return away === 0 ? `No virtual machines have to be brought back to ${name}.` : undefined;
};

/** One without power because of a fault is not off: it starts when its power is restored. */
const noStart = ({ name, power }: HostRow, broken: boolean): string | undefined => {
  if (power !== 'off') return refused('host-not-off', { host: name, state: power });
  return broken ? `${name} has no power. Restore power, and the host starts automatically.` : undefined;
};

const notWhileNode = (because: RefusalCode, { name, cluster, clusterName }: HostRow): string | undefined =>
  cluster === null
    ? undefined
    : reasonAndNext(
        refusalText({ ok: false, because, field: 'host', facts: { host: name, cluster: clusterName } }),
      );

/**
 * `broken`: the host has an active fault. `away`: virtual machines that can be brought back. `readOnly`: the reason why
 * this window cannot change anything.
 */
export const hostOffers = (
  host: HostRow,
  cluster: Cluster | undefined,
  broken: boolean,
  away: number,
  readOnly: string | undefined,
): HostOffers => ({
  bringBack: readOnly ?? noBringingBack(host, away),
  shutDown: readOnly ?? notOn(host),
  restart: readOnly ?? notOn(host),
  start: readOnly ?? noStart(host, broken),
  pause: readOnly ?? noPause(host),
  resume: readOnly ?? nodeIs('Paused', 'node-not-paused', host),
  evacuate: readOnly ?? noEvacuation(host),
  maintain: readOnly ?? noMaintenance(host),
  serve: readOnly ?? noService(host),
  plan: readOnly ?? noPlan(host, cluster),
  evict: readOnly ?? noEvict(host, cluster),
  force: readOnly ?? noForce(host, cluster),
  reserves: readOnly,
  adapter: readOnly,
  placement: readOnly,
  regroup: readOnly ?? notWhileNode('node-moves-with-cluster', host),
  remove: readOnly ?? notWhileNode('host-is-node', host),
  kill: readOnly ?? (host.power === 'off' ? refused('host-already-off', { host: host.name }) : undefined),
  heal: readOnly ?? (broken ? undefined : noHeal(host)),
  credentials: refused('not-on-esx', { name: host.name }),
  ...(host.esx && esxOffers(host, readOnly)),
});
