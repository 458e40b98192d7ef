/** Operations that return the status and current load of all virtual machines and all hosts. */
import { HOST_RESERVES } from '../../simulation/domain/actions/placement.ts';
import type {
  HostReading,
  HostStatus,
  ShownVmStatus,
  VmReading,
} from '../../simulation/domain/terms/console-status.ts';
import type { NodeState } from '../../simulation/domain/records/failover-cluster.ts';
import type { VmPhase } from '../../simulation/domain/records/virtual-machines.ts';
import { fieldSchemasOf } from './fields.ts';
import { hostId, simMs, vmId } from './ids.ts';
import { operation } from './operation.ts';
import { z } from './schema.ts';

/**
 * Returns a schema that accepts any string but is typed as the union `T`. The API does not list the values, so that the
 * console can add new ones.
 */
const word = <T extends string>(description: string) =>
  z.string().meta({ description }) as unknown as z.ZodType<T>;

const cpuPercent = z.int().meta({ description: 'Utilization of its processors in the present minute' });

const vm = z
  .object({
    id: vmId,
    name: z.string(),
    ramMB: z.number(),
    vcpus: z.int(),
    status: word<ShownVmStatus>('As in the Status column, such as Running or Under Migration'),
    phase: word<VmPhase['kind']>('The kind of its phase'),
    since: simMs.meta({ description: 'The time at which that phase began' }),
    critical: z.boolean().meta({ description: 'It is paused because its storage is full or unavailable' }),
    host: hostId.meta({ description: 'Where it is, or would start' }),
    highlyAvailable: z.boolean(),
    protectedNetwork: z.boolean(),
    cpuPercent,
    assignedMB: z.number(),
    demandMB: z.number().nullable().meta({ description: 'null: the guest reports no demand' }),
    memoryStatus: z.enum(['OK', 'Low', 'Warning']).nullable(),
  })
  .meta({ id: 'VirtualMachineStatus' }) satisfies z.ZodType<VmReading>;

const host = z
  .object({
    id: hostId,
    status: word<HostStatus>('As in the Status column, such as OK or Not Responding'),
    node: word<NodeState>('The state of its node as its cluster shows it, such as Up or Paused').nullable(),
    cpuPercent,
    availableMB: z.number(),
    reserves: z.object(fieldSchemasOf(HOST_RESERVES)),
  })
  .meta({ id: 'HostStatus' }) satisfies z.ZodType<HostReading>;

const all = <T extends z.ZodType>(item: T) =>
  ({ status: 200, schema: z.object({ items: z.array(item), total: z.int(), next: z.null() }) }) as const;

export const statusOperations = {
  vmStatuses: operation({
    method: 'GET',
    path: '/status/virtual-machines',
    tag: 'Virtual machines',
    summary: 'Status, host and present load of every virtual machine',
    answer: all(vm),
  }),
  hostStatuses: operation({
    method: 'GET',
    path: '/status/hosts',
    tag: 'Hosts',
    summary: 'Status, present load and reserves of every host',
    answer: all(host),
  }),
};
