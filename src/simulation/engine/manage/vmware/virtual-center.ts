/** Add VMware VirtualCenter server: its hosts and virtual machines appear already running. */
import { pathsOf } from '../../../domain/storage/fabrics.ts';
import { FAULT_CATALOGUE } from '../../../domain/faults.ts';
import type { CauseId, HostId, LunId, VmId } from '../../../domain/ids.ts';
import { HOST_RESERVE_MB, vmMemoryMB } from '../../../domain/hosts/memory.ts';
import { nameKey } from '../../../domain/names.ts';
import { isApart } from '../../../domain/sites/reach.ts';
import { INVENTORY_LIMITS, inventoryOf, type NewVirtualCenter } from '../../../domain/vmware/inventory.ts';
import { buildHost } from '../../build/hardware.ts';
import { buildMachine } from '../../build/machine.ts';
import { addLun, type NewLun } from '../../hardware/new-lun.ts';
import { isSiteDark } from '../../hardware/site-power.ts';
import { setPhase } from '../../hyperv/virtual-machine.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { recordSeriesValue, shift } from '../../kernel/series.ts';
import { allOf } from '../../kernel/small-tables.ts';
import type { World } from '../../kernel/world.ts';
import { checkHasCapacityFor } from '../hosts/host-groups.ts';
import { checkNewLun, planLun } from '../../checks/lun-checks.ts';
import { accept, checkRange, refuse, type CheckResult, type CommandRule } from '../../checks/command-rule.ts';
import { completeStep } from '../../vmm/job.ts';
import { groupEsxHosts, mountDatastore } from './build.ts';

type Inventory = ReturnType<typeof inventoryOf>;

const DISK_MB = 16_384;
/** A disk, the largest memory file, and room for a checkpoint. */
const SPACE_PER_VM_MB = 24_576;
const RAM_STEP_MB = 16_384;

const checkHasNewNames = (
  world: ReadWorld,
  server: string,
  { cluster, datastore, hosts, vms }: Inventory,
): CheckResult => {
  const named = [world.hosts, world.clusters, world.vms, world.luns, world.hostGroups].flatMap((table) =>
    Object.values<{ name: string }>(table).map(({ name }) => name),
  );
  const ofEsx = allOf(world.hosts).flatMap(({ esx }) => (esx ? [esx.virtualCenter, esx.cluster ?? ''] : []));
  const taken = new Set([...named, ...ofEsx].map(nameKey));
  const wanted = [server, cluster ?? server, datastore, ...hosts, ...vms.map(({ name }) => name)];
  const name = wanted.find((it) => taken.has(nameKey(it)));
  return name === undefined ? null : refuse('inventory-name-taken', 'name', { name });
};

/**
 * Copies the ports of the first host, except for heartbeats. An array has too few SAS ports, so ESX uses iSCSI instead
 * of SAS.
 */
const wiringOf = (world: ReadWorld) => {
  const { fabric, nics, cpu, site } = allOf(world.hosts)[0];
  const ports = nics
    .filter(({ purpose }) => purpose !== 'heartbeat')
    .map(({ name, purpose, network, team, subnet }) => ({ name, purpose, network, team, subnet }));
  return { cpu, site, fabric: fabric === 'sas-3g' ? 'iscsi-1g' : fabric, nics: ports } as const;
};

const checkStorage = (world: ReadWorld, lun: NewLun, server: string): CheckResult => {
  const refusal = checkNewLun(world, lun, null);
  if (refusal) return { ...refusal, field: 'vms' };
  const { fabric, nics, site } = wiringOf(world);
  const linked = nics.map((nic) => ({
    ...nic,
    link: nic.network !== null && world.networks[nic.network].down ? ('down' as const) : ('up' as const),
  }));
  const hasPath = pathsOf({ fabric, nics: linked, mpio: 'failOverOnly', pathsLost: 0 }).up > 0;
  return hasPath && !isApart({ site }, world.arrays[lun.array])
    ? null
    : refuse('array-not-reached', 'name', { host: server, what: world.arrays[lun.array].name });
};

/** Each host has enough memory to run its share after one host has failed. */
const addHosts = (
  ctx: Ctx,
  { name, version }: NewVirtualCenter,
  { hosts, vms, cluster }: Inventory,
): HostId[] => {
  const world = ctx.world as World;
  const share = Math.ceil(vms.length / Math.max(1, hosts.length - 1));
  const largestMB = Math.max(0, ...vms.map(({ ramMB }) => vmMemoryMB(ramMB)));
  const ramMB = Math.ceil((HOST_RESERVE_MB + share * largestMB) / RAM_STEP_MB) * RAM_STEP_MB;
  const hardware = { model: 'PowerEdge 2950', install: 'Core', ramMB, logicalCpus: 8, power: 'on' } as const;
  const esx = { version, virtualCenter: name, cluster, ha: cluster !== null, credentials: false };
  return hosts.map((host) => {
    const id = buildHost(world, { name: host, ...hardware, ...wiringOf(world), esx });
    ctx.add('hosts', world.hosts[id]);
    recordSeriesValue(world, `memory|${id}`, 0);
    return id;
  });
};

const addMachine = (
  ctx: Ctx,
  role: Inventory['vms'][number],
  on: HostId,
  lun: LunId,
  cause: CauseId,
): void => {
  const world = ctx.world as World;
  const id: VmId = `vm:${ctx.newNumber('vm')}`;
  const settings = {
    ...role,
    guest: 'windows-2008-full' as const,
    usedMB: null,
    vcpus: 1,
    diskMB: DISK_MB,
    luns: [lun],
    offlineAction: 'shutDown' as const,
    integrationServices: true,
  };
  const since = world.now;
  ctx.add(
    'vms',
    buildMachine(world, settings, {
      id,
      on,
      phase: { kind: 'off', since, because: cause },
      lunOf: () => lun,
    }),
  );
  shift(world, 'vms|off', 1);
  const datastore = ctx.edit('luns', lun);
  datastore.vms.push(id);
  datastore.usedMB += DISK_MB;
  setPhase(ctx, id, { kind: 'running', on, since, guest: { kind: 'ready', since } }, cause);
};

export const addVirtualCenter: CommandRule<'addVirtualCenter'> = (ctx, args) => {
  const { world } = ctx;
  const { name, hosts, vms } = args;
  const outOfRange =
    checkRange('hosts', 'The number of ESX hosts', hosts, INVENTORY_LIMITS.hosts) ??
    checkRange('vms', 'The number of virtual machines', vms, INVENTORY_LIMITS.vms);
  if (outOfRange) return outOfRange;
  const inventory = inventoryOf(args);
  // The new hosts go in the site of the first host.
  const [first] = allOf(world.hosts);
  const lun = planLun(world, Math.max(1, vms) * SPACE_PER_VM_MB, null, inventory.datastore, first.id);
  const isDark = isSiteDark(world, first.site);
  const dark = { host: name, fault: FAULT_CATALOGUE[isSiteDark(world) ? 'sitePowerLoss' : 'siteLoss'].label };
  const refusal =
    checkHasNewNames(world, name, inventory) ??
    checkHasCapacityFor(world, 'hosts', hosts) ??
    checkHasCapacityFor(world, 'hostGroups', 2) ??
    (isDark ? refuse('host-has-no-power', 'name', dark) : null) ??
    checkStorage(world, lun, name);
  if (refusal) return refusal;
  const { cause, job } = accept(ctx, 'addVirtualCenter', { subject: name });
  const eventId = ctx.emit('virtualCenterAdded', {}, { data: { name, hosts, vms }, cause });
  const added = addHosts(ctx, args, inventory);
  for (const group of groupEsxHosts(world as World, added)) ctx.add('hostGroups', group);
  const datastore = addLun(ctx, lun, eventId);
  mountDatastore(world as World, datastore, name);
  inventory.vms.forEach((role, i) => addMachine(ctx, role, added[i % hosts], datastore, eventId));
  completeStep(ctx, job, eventId);
  return { ok: true, value: { job } };
};
