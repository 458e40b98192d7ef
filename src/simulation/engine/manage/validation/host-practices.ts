/** Best practices for nodes: number, edition, logo, updates, memory, processors and ports. */
import { offersAllOf } from '../../../domain/hosts/processors.ts';
import { OS_NAMES } from '../../../domain/versions/cluster-os.ts';
import { canCluster } from '../../../domain/versions/limits.ts';
import { counted, listed } from '../../../domain/text/listed.ts';
import { grouped } from '../../../domain/text/ranges.ts';
import { reserveOf } from '../../../domain/clusters/reserve.ts';
import { portGbits } from '../../load/capacity.ts';
import { logoName } from '../../../domain/hosts/logo.ts';
import { VERSIONS } from '../../../domain/versions/versions.ts';
import { neededBy, offeredIn } from '../updates/wsus.ts';
import { wired } from './network.ts';
import { clusterLoad } from '../../checks/memory-reserve.ts';
import { vmsOf } from './machines.ts';
import {
  listedNames,
  osOf,
  note,
  notApplicable,
  checkResult,
  verb,
  warning,
  type Host,
  type ValidationCheck,
} from './context.ts';

export const nodeCount: ValidationCheck = (context) => {
  const { cluster } = context;
  const { name, nodes, os } = cluster;
  const max = VERSIONS[os].clusterVms ?? Infinity;
  const running = vmsOf(context).filter(({ phase }) => phase.kind === 'running').length;
  return checkResult(`${name} has ${counted(nodes.length, 'node')}.`, [
    ...(nodes.length < 2
      ? [warning([cluster], `${name} has only one node, so nothing can fail over.`, 'Add a second node.')]
      : []),
    ...(running > max
      ? [
          warning(
            [cluster],
            `${name} runs ${grouped(running)} virtual machines, but Microsoft supports at most ${grouped(max)} in a cluster of ${OS_NAMES[os]}.`,
            'Move some virtual machines to another cluster.',
          ),
        ]
      : []),
  ]);
};

export const edition: ValidationCheck = (context) => {
  const { cluster, hosts } = context;
  const versionOf = (host: Host) => (context.isDraft ? osOf(host, context) : cluster.os);
  const small = hosts.filter((host) => !canCluster(host.edition, versionOf(host)));
  return checkResult(
    'All nodes run the Enterprise or Datacenter edition.',
    [...Map.groupBy(small, versionOf)].map(([os, some]) =>
      warning(
        some,
        `${listedNames(some)} ${verb(some, 'runs', 'run')} the Standard edition of ${OS_NAMES[os]}, which does not include failover clustering.`,
        'Install the Enterprise or Datacenter edition.',
      ),
    ),
  );
};

export const certifiedServers: ValidationCheck = ({ cluster, hosts }) => {
  const without = hosts.filter(({ logo }) => !logo);
  return checkResult(
    `All nodes have the “${logoName(cluster.os)}” logo.`,
    without.length === 0
      ? []
      : [
          warning(
            without,
            `${listedNames(without)} ${verb(without, 'does', 'do')} not have the “${logoName(cluster.os)}” logo, so Microsoft does not support ${cluster.name}, even if all other tests pass.`,
            `Add certified servers to the cluster, then evict ${listedNames(without)}.`,
          ),
        ],
  );
};

/** Only a note, because WSUS has new updates on every patch day. */
export const latestUpdates: ValidationCheck = ({ world, hosts }) => {
  const { updates } = offeredIn(world);
  const behind = hosts.filter((host) => neededBy(host, updates).length > 0);
  return checkResult(
    'All nodes have all updates that WSUS offers.',
    behind.length === 0
      ? []
      : [
          note(
            behind,
            `WSUS offers updates that ${listedNames(behind)} ${verb(behind, 'does', 'do')} not have.`,
            'Update the cluster, one node at a time.',
          ),
        ],
  );
};

/** Of the guests, only those with Windows Server 2008 count: others have no Server Core installation. */
export const serverCore: ValidationCheck = (context) => {
  const full = context.hosts.filter(({ install }) => install === 'Full');
  const guests = vmsOf(context).filter(({ guest }) => guest === 'windows-2008-full');
  return checkResult('Server Core is used wherever possible.', [
    ...(full.length > 0
      ? [
          note(
            full,
            `${listedNames(full)} ${verb(full, 'is a full installation', 'are full installations')}.`,
            'Choose Server Core the next time you install a node.',
          ),
        ]
      : []),
    ...(guests.length > 0
      ? [
          note(
            guests,
            `${listedNames(guests)} ${verb(guests, 'runs a full installation', 'run full installations')} of Windows Server 2008.`,
            'Use Server Core if the application supports it.',
          ),
        ]
      : []),
  ]);
};

const VMS_PER_PORT = 4;

export const guestPorts = wired(({ world, hosts }) => {
  const short = hosts.flatMap((host) => {
    const speeds = host.nics
      .filter(({ purpose }) => purpose === 'guest')
      .map((port) => portGbits(world, port));
    const ports = speeds.length;
    const needed = Math.ceil(host.vms.length / VMS_PER_PORT / Math.max(1, ...speeds));
    return ports < needed ? [{ host, ports, needed }] : [];
  });
  return checkResult(
    'Every node has at least 1 Gbit/s of dedicated ports for every four virtual machines.',
    short.map(({ host, ports, needed }) =>
      warning(
        [host],
        `${host.name} runs ${counted(host.vms.length, 'virtual machine')}, but has ${ports === 0 ? 'no dedicated port' : `only ${counted(ports, 'dedicated port')}`} for virtual machines.`,
        `Provide ${counted(needed, 'dedicated port')} for virtual machines on ${host.name}, or move some virtual machines to other nodes.`,
      ),
    ),
  );
});

const PURPOSES = { parent: 'management', heartbeat: 'heartbeats', storage: 'iSCSI' } as const;

const sharedUses = (host: Host): string[] =>
  (['parent', 'heartbeat', 'storage'] as const)
    .filter((purpose) => purpose !== 'storage' || host.fabric.startsWith('iscsi'))
    .filter((purpose) => !host.nics.some((nic) => nic.purpose === purpose))
    .map((purpose) => PURPOSES[purpose]);

export const separatePorts = wired(({ hosts }) => {
  const short = Map.groupBy(hosts, (host) => listed(sharedUses(host)));
  return checkResult(
    'Management, heartbeats and iSCSI storage each have their own port.',
    [...short].flatMap(([uses, some]) =>
      uses === ''
        ? []
        : warning(
            some,
            `${listedNames(some)} ${verb(some, 'has', 'have')} no dedicated port for ${uses}.`,
            `Add a port on a separate network for ${uses}.`,
          ),
    ),
  );
});

export const failoverCapacity: ValidationCheck = ({ world, cluster }) => {
  const load = clusterLoad(world, cluster.id);
  const up = load.nodes.map(({ host }) => world.hosts[host]);
  if (up.length === 0) return notApplicable('No node is Up.');
  const next = 'Add memory or a node, or assign less memory to virtual machines.';
  if (up.length === 1)
    return checkResult('', [
      warning(
        up,
        `${listedNames(up)} is the only node that is Up, so nothing can fail over.`,
        'Start another node.',
      ),
    ]);
  const { breaks } = reserveOf(load, 1);
  if (breaks === null)
    return checkResult(
      'If any one node fails, the others have enough memory for all highly available virtual machines.',
    );
  const about = up.filter(({ name }) => breaks.nodes.includes(name));
  const bound = load.nodes.flatMap(({ id, vms }) =>
    vms.flatMap(({ name, may }) =>
      breaks.vms.includes(name) && may?.every((node) => node === id) ? name : [],
    ),
  );
  if (bound.length === breaks.vms.length)
    return checkResult('', [
      warning(
        about,
        `If ${listedNames(about)} ${verb(about, 'is', 'are')} lost, no other node is a possible owner of ${listed(bound)}.`,
        'Give another node the storage and the networks that these virtual machines need, and make it a possible owner. Risks names what an import found missing.',
      ),
    ]);
  return checkResult('', [
    warning(
      about.length > 0 ? about : [cluster],
      about.length > 0
        ? `If ${listedNames(about)} ${verb(about, 'is', 'are')} lost, the other nodes do not have enough memory for all virtual machines.`
        : `There is not enough memory for ${listed(breaks.vms)}, even with all current nodes.`,
      next,
    ),
  ]);
};

export const sameProcessors: ValidationCheck = ({ hosts }) => {
  const kinds = Map.groupBy(
    hosts,
    ({ cpu, cpuLacks }) =>
      `${cpu.vendor} ${cpu.family}${cpuLacks ? ' without a feature that the other nodes have' : ''}`,
  );
  const who = [...kinds].map(([kind, some]) => `${listedNames(some)} ${verb(some, 'has', 'have')} ${kind}`);
  const cpus = [...kinds.values()].map(([{ cpu }]) => cpu);
  const doubt = cpus.some((one) => cpus.some((other) => offersAllOf(one, other) === null))
    ? ' It is not known whether running virtual machines can move between all of them.'
    : '';
  return checkResult(
    `All nodes have ${[...kinds.keys()][0]}.`,
    kinds.size === 1
      ? []
      : [
          warning(
            hosts,
            `The nodes have different processors: ${who.join('; ')}.${doubt}`,
            'Use the same processor model in all nodes. Until then, a virtual machine may have to restart after a quick migration. In 2008 R2 or later, processor compatibility mode avoids this between processors of the same vendor.',
          ),
        ],
  );
};

export const virtualNetworks: ValidationCheck = ({ hosts }) => {
  const without = hosts.filter(({ guestNetwork }) => !guestNetwork);
  return checkResult(
    'All nodes have the same virtual networks.',
    without.length === 0
      ? []
      : [
          warning(
            without,
            `${listedNames(without)} ${verb(without, 'does', 'do')} not have the virtual network that virtual machines use. Virtual machines can run there, but cannot be reached.`,
            `Create a virtual network with the same name on ${listedNames(without)}.`,
          ),
        ],
  );
};
