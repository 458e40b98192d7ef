/** Texts for the events that a pool volume shares with a LUN, without the paths and reservations of an array (R-1515). */
import type { SimEvent } from '../events.ts';

/** The engine adds this marker to the data of these events. */
export const IN_POOL = { storage: 'pool' } as const;

/** These replace the texts in `SIM_EVENTS`. */
export const POOL_TEXTS: Partial<Record<SimEvent['kind'], string>> = {
  diskReserved: '{host} attached {lun}',
  diskOffline: '{lun} went offline on {host}',
  diskFenced: '{host} lost {lun} to another node',
  diskLost: '{host} unexpectedly lost ownership of {lun}',
  diskNotFound: '{lun} could not be brought online on {host}: the volume is detached',
  lunFrozen:
    '{host} cannot reach {lun}: its I/O is paused, and the volume will fail unless it returns within {seconds} s',
  lunThawed:
    '{host} can reach {lun} again: its I/O continues after a pause of {seconds} s, and nothing was lost',
  lunRemoved: '{host} disconnected {lun}: the volume did not return in time',
  volumeWaits:
    '{host} cannot reach {lun}: I/O of the virtual machines on this host is paused for up to {seconds} s',
};
