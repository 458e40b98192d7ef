/** The processors of a proposed host, for new designs and for fixes alike. */

/** The usual sizes of a server from 2012 R2, with two threads for each core. */
export const USUAL_THREADS = [32, 48, 64, 96, 128];

/** Our assumption: a thread runs four virtual processors, or eight if their load is measured. */
export const threadsFor = (vcpus: number, load?: { processors?: number }): number =>
  vcpus / (load?.processors === undefined ? 4 : 8);
