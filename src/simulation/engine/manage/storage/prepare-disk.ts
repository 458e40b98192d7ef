/** The action that brings a blank LUN online, initializes, partitions and formats it (R-1955). */
import type { ActionArgs } from '../../../domain/actions.ts';
import { hasReached } from '../../../domain/hosts/bare.ts';
import { checkKnownLun } from '../../checks/lun-checks.ts';
import { accept, refuse, type CheckResult, type CommandRule } from '../../checks/command-rule.ts';
import { reachesLun } from '../../hardware/lun-access.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { completeStep } from '../../vmm/job.ts';
import { checkLetterFree } from './volumes.ts';

const RESULTS = {
  online: 'the state Online',
  initialized: 'a partition table',
  partitioned: 'a partition',
  formatted: 'a file system',
};

const check = (world: ReadWorld, { lun: id, stage, letter }: ActionArgs['prepareDisk']): CheckResult => {
  const lun = world.luns[id];
  if (hasReached(lun, stage))
    return refuse('already-set-up', lun.blank ? 'stage' : 'lun', {
      name: lun.name,
      what: RESULTS[lun.blank ? stage : 'formatted'],
    });
  if (!Object.values(world.hosts).some((host) => !host.esx && reachesLun(world, host.id, lun)))
    return refuse('disk-not-seen', 'lun', { lun: lun.name });
  if (letter === null || letter === lun.letter) return null;
  return stage === 'online' || stage === 'initialized'
    ? refuse('letter-needs-partition', 'letter', { lun: lun.name })
    : checkLetterFree(world, id, letter);
};

export const prepareDisk: CommandRule<'prepareDisk'> = (ctx, args) => {
  const { lun, stage, letter } = args;
  const refusal = checkKnownLun(ctx.world, lun) ?? check(ctx.world, args);
  if (refusal) return refusal;
  const { cause, job } = accept(ctx, 'prepareDisk', { lun });
  const edited = ctx.edit('luns', lun);
  edited.blank = stage === 'formatted' ? undefined : stage;
  edited.letter = letter ?? edited.letter;
  const data = { step: stage === 'online' ? 'brought online' : stage };
  completeStep(
    ctx,
    job,
    edited.blank
      ? ctx.emit('diskPrepared', { lun }, { data, cause })
      : ctx.emit('diskFormatted', { lun }, { cause }),
  );
  return { ok: true, value: { job } };
};
