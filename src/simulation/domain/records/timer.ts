/** The seq of the one queue entry that may still act on this entity; an entry with another seq is stale. */
export type Timer = number | null;
