/** The rank of a queue entry among those of the same instant (rule R-02). Lower numbers run first. */
export type Priority = 0 | 1 | 2 | 3 | 4 | 5 | 6 | 7 | 8 | 9;

/** The numbers are stored in queue entries, and must not change. */
export const PRIORITY = {
  /** Physical faults and their repairs. */
  fault: 0,
  heartbeat: 1,
  regroup: 2,
  quorum: 3,
  /** Reservations of disks. */
  storage: 4,
  resource: 5,
  group: 6,
  /** Virtual machines and their guests. */
  vm: 7,
  /** The next steps of actions that a user started. */
  action: 8,
  bookkeeping: 9,
} as const satisfies Record<string, Priority>;
