/** An outage in two lines: what failed and who is affected, then what the cluster does and how long it takes. */
import type { Vm } from '../domain/records/virtual-machines.ts';
import { vmHost } from '../domain/vm-status.ts';
import { momentText } from '../store/clock.ts';
import type { DatacenterState } from '../store/datacenter-store.ts';
import { nameOfIn } from '../store/name-of.ts';
import { formatCount, formatDuration } from '../format/format.ts';
import { nextStepOf } from './next-step.ts';
import type { Outage } from './outage.ts';
import { leftText, recoveryOf } from './recovery.ts';

/** The letters that fit into the first line of a window of 1280 px. */
const LINE = 74;

const joined = (...sentences: string[]): string => sentences.filter(Boolean).join(' ');

/** "VM-SQL01 is", "4 virtual machines are", "1 of 4 virtual machines is". */
const subject = (count: number, { hit }: Outage, { tables }: DatacenterState): string => {
  if (hit.length === 1) return `${nameOfIn(tables)(hit[0])} is`;
  const of = count < hit.length ? ` of ${formatCount(hit.length)}` : '';
  return `${formatCount(count)}${of} virtual machines ${count === 1 ? 'is' : 'are'}`;
};

/** Returns how an outage ended. */
export const recap = (outage: Outage, state: DatacenterState): string =>
  `${subject(outage.hit.length, outage, state)} available again after ${formatDuration((outage.overAt ?? state.at) - outage.since)}.`;

/** Whether it restarts on another node than the one that failed. */
const isElsewhere = ({ group, phase }: Vm, { host }: Outage, { tables }: DatacenterState): boolean => {
  const { work, owner } = (group && tables.groups.get(group)) ?? {};
  const node = work?.kind === 'changingOwner' ? work.to : owner;
  return host !== null && Boolean(node) && (vmHost(phase) ?? tables.nodes.get(node!)?.host) !== host;
};

const progress = (outage: Outage, state: DatacenterState): { effect: string; outlook: string } => {
  const { tables, at, datacenter } = state;
  const down = outage.hit
    .flatMap((id) => tables.vms.get(id) ?? [])
    .filter((vm) => vm.outage?.planned === false);
  if (down.length === 0)
    return { effect: outage.hit.length === 0 ? 'No virtual machine was affected.' : '', outlook: '' };
  const recoveries = down.map((vm) => recoveryOf(vm, state, at));
  const who = `${subject(down.length, outage, state)}${outage.back > 0 ? ' still' : ''}`;
  const stuck = down.filter((_, i) => recoveries[i]?.word === 'Down').map(({ id }) => id);
  if (stuck.length > 0) {
    const clock = (time: number) => momentText(datacenter!.startsAt, time, at);
    const words = { tables, nameOf: nameOfIn(tables), now: at, clock };
    return {
      effect: `${who} unavailable.`,
      outlook: outage.state === 'recovering' ? nextStepOf(stuck, words) : '',
    };
  }
  const isFailover =
    outage.back === 0 && !outage.wasStopped && down.every((vm) => isElsewhere(vm, outage, state));
  const isAlone = down.length === 1 || tables.nodes.size === 2;
  const where = !isFailover ? '' : isAlone ? ' on another node' : ' on other nodes';
  const leftMs = Math.max(...recoveries.map((recovery) => recovery?.leftMs ?? Infinity));
  const all = down.length === 1 ? down[0].name : 'All';
  return {
    effect: `${who} restarting${where}.`,
    outlook:
      leftMs < Infinity
        ? `${all} will be available again in about ${leftText(leftMs)}.`
        : 'The time left is not known yet.',
  };
};

export const outageHeadline = (
  outage: Outage,
  state: DatacenterState,
): { sentence: string; detail: string } => {
  const { cause, quorum, memoryLost } = outage;
  if (outage.overAt !== null)
    return {
      sentence: recap(outage, state),
      detail: joined(cause, quorum, memoryLost ? 'All data in memory was lost.' : ''),
    };
  const { effect, outlook } = progress(outage, state);
  if (joined(cause, effect).length <= LINE)
    return {
      sentence: joined(cause, effect) || 'An outage is in progress.',
      detail: joined(quorum, outlook),
    };
  const [sentence, other] = cause.length <= LINE || effect === '' ? [cause, effect] : [effect, cause];
  return { sentence, detail: joined(other, quorum, outlook) };
};
