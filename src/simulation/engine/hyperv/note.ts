/** Keeps a guest's note in step with its memory and its disk (R-1901, R-1902). Only encryption reads the note (F-74). */
import { savedAt, textsOfNote, type Note } from '../../domain/connect/note.ts';
import { isBooted } from '../../domain/hosts/ping.ts';
import type { VmId } from '../../domain/ids.ts';
import type { VmPhase } from '../../domain/records/virtual-machines.ts';
import type { SimMs } from '../../domain/units.ts';
import type { Ctx } from '../kernel/context.ts';

export const editNote = (ctx: Ctx, id: VmId): Note =>
  (ctx.edit('vms', id).note ??= { text: '', saves: [], before: null, former: [] });

/** Updates the note after a change of phase. A guest that is off or booting has only the text on its disk. */
export const updateNote = (note: Note, before: VmPhase, phase: VmPhase): void => {
  if (isBooted(before) && !isBooted(phase)) note.before = textsOfNote(note);
  if (lacksMemory(phase)) note.text = savedAt(note);
};

const lacksMemory = (phase: VmPhase): boolean => !('guest' in phase) || phase.guest.kind === 'booting';

/** Stores `text` as the note on the system disk. */
export const putOnDisk = (ctx: Ctx, id: VmId, text: string): void => {
  const { note: known, phase } = ctx.world.vms[id];
  if (savedAt(known) === text) return;
  const note = editNote(ctx, id);
  note.saves = [...note.saves, { at: ctx.world.now, text }];
  if (lacksMemory(phase)) note.text = text;
};

/** Resets the note on the system disk to that of a copy with every write up to `at`. */
export const rewindDisk = (ctx: Ctx, id: VmId, at: SimMs): void =>
  putOnDisk(ctx, id, savedAt(ctx.world.vms[id].note, at));
