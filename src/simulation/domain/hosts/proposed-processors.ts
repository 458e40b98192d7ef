/** The processors of a proposed host, for new designs and for fixes alike. */

/** The usual sizes of a server from 2012 R2, with two threads for each core. */
export const TYPICAL_THREADS = [32, 48, 64, 96, 128];

/** Our assumption: a thread runs at most four virtual processors, however idle they are. */
export const threadsFor = (vcpus: number): number => vcpus / 4;
