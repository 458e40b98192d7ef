/**
 * Recovers the directory after an attack (R-2108). As in Microsoft's guide to forest recovery, one domain controller is
 * restored in isolation from a backup that the intruders cannot have changed, and its passwords are reset.
 */
import type { RestorePoint } from '../../../domain/backup/disaster.ts';
import { recoveryTime } from '../../../domain/backup/recovery-times.ts';
import type { CauseId, ServerId, VmId } from '../../../domain/ids.ts';
import { isEncrypted } from '../../../domain/machines/encryption.ts';
import { accept, refuse, type CheckResult, type CommandRule } from '../../checks/command-rule.ts';
import { heal } from '../../faults/inject-and-heal.ts';
import { isController } from '../../hardware/directory.ts';
import { attackIn } from '../../hardware/disasters.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { allOf, readAll } from '../../kernel/small-tables.ts';
import { completeStep } from '../../vmm/job.ts';
import { bestPointOf } from '../backup/points.ts';
import { storedMB } from '../moving/storage.ts';
import { fillQueue } from './queues.ts';
import { hasHardware, reviveServer, serverPointOf } from './servers.ts';
import { beginStage } from './stages.ts';

type Controller = { name: string; point: RestorePoint | null; sizeMB: number; vm?: VmId; server?: ServerId };

/** Returns the controller with the newest backup from before the break-in, and of several the one that is soonest back. */
const chosenController = (world: ReadWorld): Controller | undefined => {
  const { breakInAt } = attackIn(world)!.attack;
  const physical = allOf(world.servers)
    .filter((it) => it.loss && it.roles.includes('directory') && hasHardware(world, it))
    .map((it) => ({ name: it.name, point: serverPointOf(world, it, breakInAt), sizeMB: 0, server: it.id }));
  const virtual = readAll(world.vms)
    .filter(
      (vm) => (vm.loss ? !vm.loss.rebuild : isEncrypted(vm)) && !vm.testOf && isController(world, vm.id),
    )
    .map((vm) => ({
      name: vm.name,
      point: bestPointOf(world, vm, breakInAt),
      sizeMB: storedMB(vm),
      vm: vm.id,
    }));
  const timeOf = ({ point }: Controller) => point?.at ?? Number.MIN_SAFE_INTEGER;
  return [...physical, ...virtual].sort((a, b) => timeOf(b) - timeOf(a) || a.sizeMB - b.sizeMB).at(0);
};

/** Nothing may be restored or failed over while the intruders could encrypt it again. */
export const checkContained = (world: ReadWorld, field: string): CheckResult =>
  attackIn(world)?.attack.containedAt === null ? refuse('attack-not-contained', field, {}) : null;

const REPAIR = 'Repair the directory';

const stepsFor = (controller: Controller | undefined): string[] => {
  if (!controller) return [REPAIR];
  const { name, point, vm } = controller;
  if (point === null) return [`Reinstall the directory on ${name}`];
  return vm ? [`Restore ${name}`, REPAIR] : [`Restore ${name}, and repair the directory`];
};

export const recoverDirectory: CommandRule<'recoverDirectory'> = (ctx) => {
  const { world } = ctx;
  const active = attackIn(world);
  if (!active) return refuse('no-attack', 'job', {});
  const refusal = checkContained(world, 'job') ?? (active.work && refuse('directory-in-recovery', 'job', {}));
  if (refusal) return refusal;
  const controller = chosenController(world);
  const { vm, server, point } = controller ?? {};
  const { cause, job } = accept(ctx, 'recoverDirectory', {
    subject: 'the domain',
    steps: stepsFor(controller),
  });
  const ms = vm ? null : recoveryTime(world.money, point === null ? 'install' : 'repairDirectory');
  beginStage(ctx, active.id, { job, stage: 'directory', ms, ...(server && { server }) }, cause);
  if (vm) fillQueue(ctx, job, [{ vm, point: point! }], cause);
  return { ok: true, value: { job } };
};

/** The directory works again, which ends the attack. */
export const endAttack = (ctx: Ctx, cause: CauseId): void => {
  const { world } = ctx;
  const { id, work, attack } = attackIn(world)!;
  const server = work!.server && world.servers[work!.server];
  const how = server && serverPointOf(world, server, attack.breakInAt) ? 'restored' : 'reinstalled';
  const because = server && hasHardware(world, server) ? reviveServer(ctx, server.id, how, cause) : cause;
  const eventId = ctx.emit('directoryRecovered', {}, { cause: because });
  completeStep(ctx, work!.job, eventId);
  heal(ctx, id, eventId);
};
