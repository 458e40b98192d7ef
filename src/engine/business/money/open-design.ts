/** The design of a datacenter as it is now, for the comparison with other designs. */
import type { HostId, VmId } from '../../../domain/ids.ts';
import type { Design, Pool, Workload } from '../../../domain/money/designs.ts';
import { hasHa } from '../../../domain/vmware/esx.ts';
import type { ReadWorld } from '../../kernel/context.ts';

type Machine = ReadWorld['vms'][VmId];

const LARGE_ARRAY = /EqualLogic|PS\d{4}|CLARiiON|\bCX\d/i;

const workloadOf = ({ id, guest, ramMB, vcpus }: Machine): Workload => ({
  id,
  isWindows: guest.startsWith('windows'),
  ramMB,
  vcpus,
});

/** `part` limits it to some hosts, with their virtual machines and the arrays that those use. */
export const openDesign = (world: ReadWorld, part?: { name: string; hosts: ReadonlySet<HostId> }): Design => {
  const only = part?.hosts;
  const hosts = Object.values(world.hosts).filter(({ id }) => only?.has(id) ?? true);
  const vms = Object.values(world.vms).filter(({ lastHost }) => only?.has(lastHost) ?? true);
  const poolOf = (host: HostId) => world.hosts[host].cluster ?? world.hosts[host].esx?.cluster ?? host;
  const vmsOf = Map.groupBy(vms, ({ lastHost }) => poolOf(lastHost));
  const pools = Array.from(
    Map.groupBy(hosts, ({ id }) => poolOf(id)),
    ([id, own]): Pool => {
      const machines = vmsOf.get(id) ?? [];
      const workloads = machines.map(workloadOf);
      return {
        hosts: own.map(({ logicalCpus, ramMB, fabric }) => ({
          cores: logicalCpus,
          ramGB: ramMB / 1_024,
          isOnFibre: fabric.startsWith('fc-'),
        })),
        workloads,
        restarted: workloads.filter(
          (_, i) => own.length > 1 && (machines[i].group !== null || hasHa(machines[i], own[0])),
        ),
        isCluster: id !== own[0].id,
      };
    },
  );
  const used = new Set(vms.flatMap(({ luns }) => luns.map((lun) => world.luns[lun].array)));
  return {
    key: 'open',
    name: part?.name ?? (pools.length === 1 && pools[0].isCluster ? 'This cluster' : 'This datacenter'),
    workloads: pools.flatMap(({ workloads }) => workloads),
    pools,
    arrays: Object.values(world.arrays)
      .filter(({ id }) => !only || used.has(id))
      .map(({ model }) => ({ isLarge: LARGE_ARRAY.test(model) })),
  };
};
