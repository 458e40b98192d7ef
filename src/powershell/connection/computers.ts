/** The computers that Invoke-Command and Enter-PSSession reach. */
import { hostAnswers } from '../../simulation/domain/hosts/ping.ts';
import { NotSimulated, ShellError } from '../language/errors.ts';
import { isLocalComputer } from '../language/host.ts';
import type { Connection } from './connection.ts';
import type { ApiRecord } from './records.ts';

/** Returns the VMM server's name, or `localhost` if the datacenter has none. */
const ownComputer = async (connection: Connection): Promise<string> =>
  (await connection.list('vms')).find(({ app }) => app === 'scvmm')?.name ?? 'localhost';

const unreachable = (computer: string, why: string) =>
  new ShellError(`Connecting to remote server ${computer} failed, because ${why}.`, {
    category: 'OpenError',
    id: 'PSSessionStateBroken',
    target: computer,
  });

/** Returns the node that owns a cluster's name. */
const nodeOfCluster = async (connection: Connection, isMeant: (one: { name: string }) => boolean) => {
  const cluster = (await connection.list('clusters')).find(isMeant);
  if (!cluster) return undefined;
  const { owner } = (await connection.table('groups')).get(cluster.coreGroup)!;
  if (owner === null) throw unreachable(cluster.name, 'the cluster is down');
  return (await connection.list('hosts')).find(({ node }) => node === owner);
};

/** Whether a host responds. The host that the prompt is on needs no network. */
const responds = async (connection: Connection, host: ApiRecord<'hosts'>): Promise<boolean> => {
  const from = (await connection.list('hosts')).find(({ name }) => name === connection.whereabouts.name);
  if (from?.id === host.id) return host.power.kind === 'on';
  return hostAnswers({ from: from ?? null, links: await connection.list('siteLinks') }, host);
};

/** Returns the name of a host, guest or cluster node, and throws unless it responds. The name may include a domain. */
export const reachComputer = async (
  connection: Connection,
  computer: string,
  isReached = responds,
): Promise<string> => {
  const typed = computer.toLowerCase();
  if (isLocalComputer(typed)) return ownComputer(connection);
  const isMeant = ({ name }: { name: string }) => [typed, typed.split('.')[0]].includes(name.toLowerCase());
  const host = (await connection.list('hosts')).find(isMeant) ?? (await nodeOfCluster(connection, isMeant));
  if (host?.esx) throw unreachable(computer, 'it runs VMware ESX, not Windows');
  if (host && (await isReached(connection, host))) return host.name;
  const vm = host ? undefined : (await connection.list('vms')).find(isMeant);
  if (vm?.phase.kind === 'running' && vm.phase.guest.kind !== 'booting' && vm.connected) return vm.name;
  throw unreachable(computer, host || vm ? 'it does not respond' : 'no computer has this name');
};

/**
 * Returns the host for a session, or null for the VMM server. A session also stands in for the host's console, so it
 * needs no network.
 */
export const sessionHost = async (
  connection: Connection,
  computer: string,
): Promise<ApiRecord<'hosts'> | null> => {
  if (computer.toLowerCase() === (await ownComputer(connection)).toLowerCase()) return null;
  const name = await reachComputer(connection, computer, async (_, { power }) => power.kind === 'on');
  const host = (await connection.list('hosts')).find((it) => it.name === name);
  if (host || name === (await ownComputer(connection))) return host ?? null;
  throw new NotSimulated(
    `A session inside the guest ${name} is not simulated. Name a host or the VMM server.`,
  );
};
