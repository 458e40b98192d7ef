/**
 * Puts the virtual machines of each host in the order of their arrival, by replaying their moves. The order can change once
 * a move is older than the mirrored events.
 */
import type { HostId } from '../../../simulation/domain/ids.ts';
import type { OwnerMove } from '../../view-models/picture/moves.ts';

export type Occupant<Id> = { id: Id; host: HostId; moves: readonly OwnerMove[] };

/** A slot that was `left` remembers a machine that has moved away. `move` led to this state. */
export type Slot<Id> = { id: Id; state: 'here' | 'left' | 'coming'; move: OwnerMove | null };

/** A machine keeps its slot when it leaves, and when it arrives as announced. One that returns goes last. */
const take = <Id>(slots: Slot<Id>[], slot: Slot<Id>): void => {
  const own = slots.findIndex(({ id }) => id === slot.id);
  if (own >= 0 && slots[own].state !== 'left') slots[own] = slot;
  else slots.splice(0, Infinity, ...slots.filter(({ id }) => id !== slot.id), slot);
};

export const tileSlotsOf = <Id>(
  hosts: readonly HostId[],
  occupants: readonly Occupant<Id>[],
): Slot<Id>[][] => {
  const slots = hosts.map((): Slot<Id>[] => []);
  const slotsIn = (host: HostId) => slots[hosts.indexOf(host)] ?? [];
  const current = new Map<Id, HostId>();
  const arrive = (id: Id, host: HostId, move: OwnerMove | null) => {
    const before = current.get(id);
    if (before !== undefined) take(slotsIn(before), { id, state: 'left', move });
    take(slotsIn(host), { id, state: 'here', move });
    current.set(id, host);
  };

  for (const { id, host, moves } of occupants) arrive(id, moves[0]?.from ?? host, null);
  // The slot is reserved when a move begins, so that a faster move cannot take it.
  const steps = occupants.flatMap(({ id, moves }) =>
    moves.flatMap((move) => [
      { id, move, order: move.begun, arrives: false },
      ...(move.done ? [{ id, move, order: move.done.fact, arrives: true }] : []),
    ]),
  );
  for (const { id, move, arrives } of steps.toSorted((a, b) => a.order - b.order)) {
    if (arrives) arrive(id, move.to, move);
    else if (current.get(id) !== move.to) take(slotsIn(move.to), { id, state: 'coming', move });
  }
  // The records override the replay: a virtual machine may keep running on an isolated node after its group was taken over.
  for (const { id, host } of occupants) if (current.get(id) !== host) arrive(id, host, null);
  return slots;
};
