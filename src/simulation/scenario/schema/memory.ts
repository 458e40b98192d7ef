/** Schema of the memory settings of virtual machines. */
import { MEMORY_LIMITS, DEFAULT_MEMORY } from '../../domain/machines/memory-settings.ts';
import { wholeSchema } from './fields.ts';

export const ramMB = wholeSchema(...MEMORY_LIMITS.ramMB, 'MB');

/** Settings of Dynamic Memory, with the defaults of Hyper-V. */
export const memorySettings = {
  maximumMB: wholeSchema(...MEMORY_LIMITS.maximumMB, 'MB')
    .default(DEFAULT_MEMORY.maximumMB)
    .meta({ description: 'Maximum RAM, MiB' }),
  bufferPercent: wholeSchema(...MEMORY_LIMITS.bufferPercent, 'percent')
    .default(DEFAULT_MEMORY.bufferPercent)
    .meta({ description: 'Memory buffer: percentage that is added to what the guest needs' }),
  weight: wholeSchema(...MEMORY_LIMITS.weight)
    .default(DEFAULT_MEMORY.weight)
    .meta({
      description:
        'Memory weight: if the host is short of memory, virtual machines with a higher value get more',
    }),
};
