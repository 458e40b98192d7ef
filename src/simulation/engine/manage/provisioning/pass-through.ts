/** A new virtual machine that boots from a whole LUN, and has only its configuration on another one. */
import { GUESTS } from '../../../domain/machines/guests.ts';
import type { LunId } from '../../../domain/ids.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { checkKnownLun, userOfLun } from '../../checks/lun-checks.ts';
import { refuse, type CheckResult } from '../../checks/command-rule.ts';
import { checkUsable, whyLunUnfit, type VmArrival, type HomeLun } from './luns.ts';

/** Completes "SQL01 cannot boot from LUN1: …". */
const whyNot = (world: ReadWorld, arrival: VmArrival, id: LunId, home: HomeLun): string | null => {
  const { kind, usedMB, sizeMB } = world.luns[id];
  const { label, installedMB } = GUESTS[arrival.wish.system.guest];
  const user = userOfLun(world, id);
  if (arrival.wish.from !== null) return 'only a blank disk can be a pass-through disk';
  if ('id' in home && home.id === id) return 'its configuration needs another LUN';
  if (kind !== 'plain') return 'the LUN is a shared volume';
  if (user !== null) return `${user} uses the LUN`;
  if (usedMB > 0) return 'the LUN contains files';
  return sizeMB < installedMB ? `${label} needs ${installedMB} MB` : whyLunUnfit(world, arrival, id);
};

export const checkPassThrough = (world: ReadWorld, arrival: VmArrival, home: HomeLun): CheckResult => {
  const { passThrough: id, name: vm } = arrival.wish;
  if (id === undefined) return null;
  const unknown = checkKnownLun(world, id, 'passThrough');
  if (unknown) return unknown;
  const why = whyNot(world, arrival, id, home);
  const refusal =
    why === null
      ? checkUsable(world, arrival, id)
      : refuse('not-for-pass-through', 'lun', { vm, lun: world.luns[id].name, why });
  return refusal && { ...refusal, field: 'passThrough' };
};
