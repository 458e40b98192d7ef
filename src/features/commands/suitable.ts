/** The objects that can be selected in a field, given what is selected in others: a virtual machine moves within its cluster. */
import type { FormField } from '../../client/form-fields.ts';
import type { OrderForm } from '../../client/order-forms.ts';
import { CLUSTERED_GUESTS } from '../../domain/clusters/guest-clusters.ts';
import { diskName, freePlaces } from '../../domain/machines/disk-places.ts';
import type {
  ClusterId,
  GroupId,
  HostId,
  JobId,
  LibraryItemId,
  LunId,
  ResourceId,
  VmId,
} from '../../domain/ids.ts';
import { can } from '../../domain/versions.ts';
import { canPark } from '../../domain/hosts/power.ts';
import type { Vm } from '../../domain/records/virtual-machines.ts';
import type { Tables } from '../../store/datacenter-store.ts';
import { tableOf } from '../../store/name-of.ts';
import { keyOf, NONE, type FormValue, type FormValues } from './start-values.ts';

type Thing = { id: string; cluster?: string | null; group?: string | null };

const thingOf = (tables: Tables, id: string): Thing | undefined => {
  const table = tableOf(id.slice(0, id.indexOf(':')));
  return table && (tables[table] as ReadonlyMap<string, Thing>).get(id);
};

/** The cluster that an object belongs to, if any. */
const clusterOf = (tables: Tables, id: string): string | null => {
  if (id.startsWith('cluster:')) return id;
  if (id.startsWith('network:'))
    return [...tables.clusters.values()].find(({ networks }) => networks.some((it) => it === id))?.id ?? null;
  const thing = thingOf(tables, id);
  if (thing?.cluster !== undefined) return thing.cluster;
  return thing?.group ? clusterOf(tables, thing.group) : null;
};

/** Tests whether an object goes together with the one in the first field. */
type Suits = (tables: Tables, beside: string) => (id: string) => boolean;

const sameCluster: Suits = (tables, beside) => {
  const cluster = clusterOf(tables, beside);
  return (id) => cluster === null || clusterOf(tables, id) === cluster;
};

/** LUNs that can store a disk of a virtual machine: those of its group, its own, and those that all nodes have mounted. */
const besideIts: Suits = (tables, beside) => {
  const vm = tables.vms.get(beside as VmId);
  const group = vm?.group ? tables.groups.get(vm.group) : undefined;
  const held = group?.resources.map((id) => tables.resources.get(id)?.lun) ?? [];
  return (id) => {
    const lun = tables.luns.get(id as LunId);
    if (lun === undefined || lun.passThrough) return false;
    const isShared = lun.kind !== 'plain' && group !== undefined && lun.cluster === group.cluster;
    return isShared || held.includes(lun.id) || (vm?.luns.includes(lun.id) ?? false);
  };
};

const isBare = (tables: Tables, id: string): boolean => clusterOf(tables, id) === null;
const isStopped = (tables: Tables, id: string): boolean => tables.vms.get(id as VmId)?.phase.kind === 'off';

const isEsxVm = (tables: Tables, id: string): boolean => Boolean(tables.vms.get(id as VmId)?.esx);

const isInPool = (tables: Tables, id: string): boolean => tables.hosts.get(id as HostId)?.fabric === 'pool';

const isOfVms = (tables: Tables, group: string | undefined): boolean =>
  tables.groups.get(group as GroupId)?.kind === 'vm';

/**
 * Objects that a command can change. The Cluster Group and groups of disks have settings that cannot be changed, the power
 * plan has no effect on Windows Server 2008, and only a running job can be canceled.
 */
const CONFIGURED: Partial<Record<OrderForm['operation'], (tables: Tables, id: string) => boolean>> = {
  configureGroup: isOfVms,
  configureRoles: (tables, id) => can(tables.clusters.get(id as ClusterId)?.os, 'migrationQueue'),
  deployVm: (tables, id) => tables.library.get(id as LibraryItemId)?.kind === 'storedVm',
  createTemplate: isStopped,
  storeVm: isStopped,
  startVolumeMaintenance: (tables, id) => tables.luns.get(id as LunId)?.kind === 'csv',
  stopVolumeMaintenance: (tables, id) => Boolean(tables.luns.get(id as LunId)?.maintenance),
  restoreVm: (tables, id) => Boolean(tables.vms.get(id as VmId)?.lastBackup),
  clearNode: (tables, id) => tables.hosts.get(id as HostId)?.formerCluster !== undefined,
  vmotion: isEsxVm,
  addDrive: isInPool,
  startStorageMaintenance: isInPool,
  stopStorageMaintenance: isInPool,
  convertVm: isEsxVm,
  enterCredentials: (tables, id) => tables.hosts.get(id as HostId)?.esx?.credentials === false,
  changePowerPlan: (tables, id) => {
    const host = tables.hosts.get(id as HostId);
    return host !== undefined && canPark(host, host.cluster && tables.clusters.get(host.cluster));
  },
  failOverSite: ({ arrays }, id) =>
    [...arrays.values()].some(({ site, replication }) => site === id && replication),
  createCluster: isBare,
  createGuestCluster: ({ vms }, id) => {
    const vm = vms.get(id as VmId);
    return vm?.guestCluster === null && !vm.esx && vm.guest in CLUSTERED_GUESTS;
  },
  removeHost: isBare,
  moveHost: isBare,
  cancelJob: (tables, id) => tables.jobs.get(id as JobId)?.state === 'running',
  configureResource: (tables, id) => isOfVms(tables, tables.resources.get(id as ResourceId)?.group),
};

/** Commands for which "in the same cluster" is not the right test. */
const OTHERWISE: Partial<Record<OrderForm['operation'], Suits>> = {
  addNode: (tables) => (id) => clusterOf(tables, id) === null && !tables.hosts.get(id as HostId)?.esx,
  changeQuorum: (tables, beside) => (id) => {
    const lun = tables.luns.get(id as LunId);
    if (!lun) return id.startsWith('site:') || clusterOf(tables, id) === beside;
    const { vms, cluster } = lun;
    return vms.length === 0 && (cluster === null || cluster === beside);
  },
  addHost: () => () => true,
  addHostAdapter: () => () => true,
  addDisk: besideIts,
  // These lead out of a cluster.
  moveVm: () => () => true,
  restoreVm: () => () => true,
  presentLun: () => () => true,
  failOverApplication: (tables, beside) => (id) => tables.vms.get(id as VmId)?.guestCluster === beside,
};

/** Only these kinds are limited to the same cluster; objects of other kinds are found by name. */
const NARROWED: ReadonlySet<string> = new Set(['host', 'network', 'lun']);

export const kindIn = ({ shape }: FormField): string | null => {
  const one = shape.is === 'list' ? shape.of : shape;
  return one.is === 'id' ? one.of : null;
};

/** The test for the objects in a field; for the first field, whether the command can change the object. */
const testFor = (
  tables: Tables,
  { fields, operation }: OrderForm,
  field: FormField,
  values: FormValues,
): ((id: string) => boolean) | undefined => {
  const first = fields.find((one) => kindIn(one) !== null);
  if (!first || first === field) {
    const isConfigured = CONFIGURED[operation];
    return isConfigured && ((id) => isConfigured(tables, id));
  }
  const suits = OTHERWISE[operation] ?? (NARROWED.has(kindIn(field) ?? '') ? sameCluster : undefined);
  const beside = values[keyOf(first)];
  return typeof beside === 'string' && beside !== '' ? suits?.(tables, beside) : undefined;
};

/** null: all objects of this kind, also if none is suitable, so that the refusal can explain why. */
export const suitableFor = (
  tables: Tables,
  form: OrderForm,
  field: FormField,
  values: FormValues,
): ReadonlySet<string> | null => {
  const table = tableOf(kindIn(field) ?? '');
  const suits = testFor(tables, form, field, values);
  if (!suits || !table) return null;
  const suitable = [...(tables[table] as ReadonlyMap<string, unknown>).keys()].filter(suits);
  return suitable.length === 0 ? null : new Set(suitable);
};

type Known = { field: string; of: (vm: Vm) => string[] };

const checkpoint: Known = {
  field: 'checkpoint',
  of: ({ checkpoints }) => checkpoints.filter(({ deleted }) => !deleted).map(({ name }) => name),
};
const disk: Known = {
  field: 'disk',
  of: (vm) => vm.disks.filter(({ type }) => type !== 'pass-through').map((it) => diskName(vm, it)),
};

/** Fields with names that the virtual machine already has: they are selected from a list instead of typed. */
const KNOWN: Partial<Record<OrderForm['operation'], Known>> = {
  restoreCheckpoint: checkpoint,
  deleteCheckpoint: checkpoint,
  convertDisk: disk,
  expandDisk: disk,
  // It keeps its system disk.
  removeDisk: { ...disk, of: (vm) => disk.of(vm).filter((name) => name !== vm.name) },
  addDisk: { field: 'place', of: freePlaces },
};

/** The field with such names, if the form has one. */
export const knownField = ({ operation, fields }: OrderForm): FormField | undefined => {
  const known = KNOWN[operation];
  return known && fields.find(({ path }) => path[0] === known.field);
};

/** Whether the selected object or name no longer exists or is no longer free. */
export const isLost = (tables: Tables, { shape }: Pick<FormField, 'shape'>, value: FormValue): boolean => {
  if (typeof value !== 'string')
    return shape.is === 'list' && value.some((one) => isLost(tables, { shape: shape.of }, one));
  if (value === '' || value === NONE) return false;
  if (shape.is === 'choice') return !shape.values.some((one) => String(one) === value);
  const table = shape.is === 'id' ? tableOf(shape.of) : undefined;
  return table !== undefined && !(tables[table] as ReadonlyMap<string, unknown>).has(value);
};

/** The names that can be selected for the selected virtual machine. */
export const knownNames = (tables: Tables, { operation }: OrderForm, values: FormValues): string[] => {
  const vm = tables.vms.get(values['params.vm'] as VmId);
  return vm ? (KNOWN[operation]?.of(vm) ?? []) : [];
};

/** The form with these names as options; a single name is preselected. */
export const withKnownNames = (form: OrderForm, names: readonly string[]): OrderForm => {
  if (names.length === 0) return form;
  const shape = { is: 'choice', values: names, words: {} } as const;
  const only = names.length === 1 ? { usual: names[0] } : {};
  return {
    ...form,
    fields: form.fields.map((field) => (field === knownField(form) ? { ...field, shape, ...only } : field)),
  };
};
