/**
 * Viewing a guest's screen, and typing and saving a note there (R-1900). Windows logs none of this, so there is neither
 * event nor job.
 */
import { readGuest, type GuestReading, type GuestScreen } from '../../../domain/connect/guest.ts';
import { checkNoteLength } from '../../../domain/connect/note.ts';
import type { VmId } from '../../../domain/ids.ts';
import { refuse, type CheckResult, type CommandRule } from '../../checks/command-rule.ts';
import { isStalled } from '../../hardware/lun-access.ts';
import { editNote, putOnDisk } from '../../hyperv/note.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { isEncrypted } from '../../../domain/machines/encryption.ts';

export const guestIn = (world: ReadWorld, id: VmId): GuestReading => {
  const vm = world.vms[id];
  return readGuest(vm, world.hosts[vm.lastHost], world.now);
};

const WHY_NOT: Record<GuestScreen, [why: string, nextStep: string]> = {
  desktop: ['its data is encrypted', 'Go back to a backup, checkpoint or recovery point from before.'],
  dimmed: ['its guest is not responding', 'Wait until it is running again, or resume, start or reset it.'],
  booting: ['its guest has not booted yet', 'Wait until the guest has booted.'],
  stopError: ['its guest has had a stop error', 'Wait until the guest has restarted, or reset it.'],
  stopped: ['it is stopped', 'Start the virtual machine.'],
  connectionLost: ['its host does not respond', 'Wait for the failover, or repair the host.'],
};

const checkTakesInput = (world: ReadWorld, id: VmId): CheckResult => {
  if (!Object.hasOwn(world.vms, id)) return refuse('unknown-vm', 'vm', { id });
  const { screen } = guestIn(world, id);
  if (screen === 'desktop' && !isEncrypted(world.vms[id])) return null;
  const [why, nextStep] = WHY_NOT[screen];
  return refuse('guest-takes-no-input', 'vm', { vm: world.vms[id].name, why, nextStep });
};

const checkReachesDisk = (world: ReadWorld, id: VmId): CheckResult => {
  const { name, lastHost, disks } = world.vms[id];
  return isStalled(world, lastHost, world.luns[disks[0].lun])
    ? refuse('note-waits-for-disk', 'vm', { vm: name })
    : null;
};

export const writeNote: CommandRule<'writeNote'> = (ctx, { vm, note: text }) => {
  const refusal = checkTakesInput(ctx.world, vm) ?? checkNoteLength(text);
  if (refusal) return refusal;
  Object.assign(editNote(ctx, vm), { text, before: null });
  return { ok: true, value: { at: ctx.world.now } };
};

export const saveNote: CommandRule<'saveNote'> = (ctx, { vm }) => {
  const refusal = checkTakesInput(ctx.world, vm) ?? checkReachesDisk(ctx.world, vm);
  if (refusal) return refusal;
  const note = editNote(ctx, vm);
  note.before = null;
  putOnDisk(ctx, vm, note.text);
  return { ok: true, value: { at: ctx.world.now } };
};
