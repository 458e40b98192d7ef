/** Headlines for virtual machines that move with their files. */
import { timeLeftText } from '../../domain/diagnosis/wording.ts';
import { timeLeftMs } from '../../domain/machines/countdown.ts';
import { eventSentence } from '../../domain/outages/event-text.ts';
import type { SimEventName } from '../../domain/events.ts';
import type { Vm } from '../../domain/records/virtual-machines.ts';
import { formatCount } from '../../lib/format/format.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { nameOfIn } from '../../store/name-of.ts';
import { recordsWhere } from '../../store/memo/records-where.ts';

const movingIn = recordsWhere('vms', ({ move }) => move !== null);

const stageText = (vm: Vm, { tables, countdowns, at }: DatacenterState): string => {
  const { stage, lun, converts } = vm.move!;
  if (stage === 'queued') return 'Waiting for other storage migrations.';
  if (converts && stage === 'restoring') return 'Starting it on Hyper-V.';
  if (stage !== 'transferring') return stage === 'saving' ? 'Saving its memory.' : 'Restoring its memory.';
  const leftMs = timeLeftMs(countdowns.move[vm.id], at);
  const work =
    lun === null ? 'Moving its storage over the SAN' : `Copying its files to ${nameOfIn(tables)(lun)}`;
  return leftMs === null ? `${work}: waiting for storage.` : `${work}: about ${timeLeftText(leftMs)} left.`;
};

/** Null unless a virtual machine is moving. */
export const movingHeadline = (state: DatacenterState) => {
  const all = movingIn(state);
  if (all.length === 0) return null;
  const [vm] = all;
  const { from, to, resumes, converts } = vm.move!;
  const nameOf = nameOfIn(state.tables);
  const where = from === to ? 'to another LUN' : `from ${nameOf(from)} to ${nameOf(to)}`;
  const lines =
    all.length > 1
      ? {
          sentence: `${formatCount(all.length)} virtual machines are moving with their files.`,
          detail: all.every(({ move }) => move!.live)
            ? 'They keep running while their files are copied.'
            : all.every(({ move }) => move!.resumes && !move!.live && move!.stage !== 'queued')
              ? 'Each is unavailable until its files have arrived. This downtime is planned.'
              : '',
        }
      : {
          sentence: converts
            ? `${vm.name} is being converted to Hyper-V on ${nameOf(to)}.`
            : `${vm.name} is moving ${where}.`,
          detail: `${stageText(vm, state)}${resumes ? ' It is unavailable until the move ends; this downtime is planned.' : ''}`,
        };
  return { tone: 'busy' as const, ...lines };
};

const ENDINGS: Partial<Record<SimEventName, [tone: 'good' | 'warning', predicate: string]>> = {
  vmMoved: ['good', 'has moved'],
  moveFailed: ['warning', 'did not move'],
  moveCanceled: ['warning', 'did not move'],
  vmConverted: ['good', 'was converted to Hyper-V'],
  conversionFailed: ['warning', 'was not converted'],
  conversionCanceled: ['warning', 'was not converted'],
};
/** How long the end of a move stays in the headline: long enough to restore the machine and then be read. */
const NEWS_MS = 60_000;

/** Returns the headline for how the last move ended, while that is recent. */
export const movedHeadline = ({ facts, tables, at }: DatacenterState) => {
  for (let i = facts.length - 1; i >= 0 && at - facts[i].at < NEWS_MS; i -= 1) {
    const event = facts[i];
    const [tone, predicate] = ENDINGS[event.kind] ?? [];
    if (tone === undefined) continue;
    const name = nameOfIn(tables)(event.ids.vm!);
    const detail = `${eventSentence(event, nameOfIn(tables))}.`;
    return { tone, sentence: `${name} ${predicate}.`, detail, since: event.at };
  }
  return null;
};
