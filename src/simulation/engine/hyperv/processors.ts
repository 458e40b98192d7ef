/** Which hosts can continue a virtual machine from saved or live-copied memory. One rule covers both. */
import { offersAllOf } from '../../domain/hosts/processors.ts';
import type { ReadWorld } from '../kernel/context.ts';

type Machine = ReadWorld['vms'][string];
type Host = ReadWorld['hosts'][string];

/**
 * Whether a host's processors offer the instructions that a guest found at its start and keeps using. Processor
 * compatibility mode hides those that other processors of the vendor could lack, but the vendor must still match. If
 * the processor names are inconclusive, nothing is refused, and `processorDoubt` says so.
 */
export const offersWhatItUses = (
  { cpu, cpuLacks }: Pick<Host, 'cpu' | 'cpuLacks'>,
  { cpuUses, startedOn, cpuCompatibility }: Pick<Machine, 'cpuUses' | 'startedOn' | 'cpuCompatibility'>,
): boolean =>
  cpu.vendor === startedOn.vendor &&
  !(cpuUses && cpuLacks) &&
  (cpuCompatibility || offersAllOf(cpu, startedOn) !== false);

/** Hyper-V runs no virtual machine with more virtual processors than its host has logical ones. */
export const hasProcessorsFor = (
  { logicalCpus }: { logicalCpus: number },
  { vcpus }: { vcpus: number },
): boolean => vcpus <= logicalCpus;
