/** Makes the agenda for being on call in a datacenter: its lessons, its disasters, and three nights. */
import { nightNumber } from '../../simulation/domain/exercise/drill.ts';
import { AGENDA_FORMAT } from '../../simulation/domain/exercise/formats.ts';
import { rowsOf } from '../../simulation/domain/failures/rows.ts';
import { RUNBOOK_FAILURES } from '../../simulation/domain/failures/runbook.ts';
import { RUNBOOK_TITLES, strikeTitle } from '../../simulation/domain/failures/strike.ts';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import { parseScenario } from '../../simulation/scenario/parse.ts';
import { toFile } from '../../simulation/scenario/to-file.ts';
import { worstDisastersOf } from '../drill/disaster/disaster.ts';
import { nightsOf, type DrawnNight } from '../drill/on-call/night.ts';
import type { DrillFile } from '../drill/schema.ts';
import {
  LONGEST_TITLE,
  packedItem,
  type AgendaDraft,
  type AgendaFile,
  type AgendaItem,
} from '../model/agenda-file.ts';
import { lessonsFor } from '../model/fitting-lessons.ts';

const NIGHTS = 3;
/** How many numbers are tried for one night. */
const MAX_TRIES = 6;

export type FurtherNight = { ok: true; item: AgendaItem } | { ok: false; reason: string };
export type AgendaProgress = { draft: AgendaDraft; fraction: number; text: string };

/** Returns the objects and kinds of a night's faults, as a sentence. */
const causeOf = (night: Pick<DrillFile, 'variants'>): string | undefined => night.variants[0].name;

const nightAfter = (
  nightOf: (number: number) => DrawnNight,
  { datacenter, items }: AgendaFile,
): FurtherNight => {
  const nights = (items.filter((item) => typeof item === 'object') as DrillFile[]).filter(
    ({ title }) => nightNumber(title) !== null,
  );
  const last = Math.max(0, ...nights.map(({ title }) => nightNumber(title)!));
  let reason = 'No night with other faults was found.';
  for (let number = last + 1; number <= last + MAX_TRIES; number += 1) {
    const night = nightOf(number);
    // A number that the agenda does not have would mean nothing in its reason.
    if (!night.ok && nights.length === 0) reason = night.reason;
    if (night.ok && nights.every((other) => causeOf(other) !== causeOf(night.file)))
      return { ok: true, item: packedItem(night.file, datacenter) };
  }
  return { ok: false, reason };
};

/** Returns the next night on an agenda's setup, with other faults than the nights that it has. */
export const furtherNight = (file: AgendaFile): FurtherNight => {
  const read = parseScenario(file.datacenter);
  return read.ok ? nightAfter(nightsOf(read.scenario), file) : { ok: false, reason: read.problems[0].reason };
};

/** A name is never cut, because neutral names could not replace a part of it. */
const titleFor = ({ name }: Scenario): string =>
  [`On call for ${name}`].find(({ length }) => length <= LONGEST_TITLE) ?? 'On call';

export function* agendaFor(setup: Scenario): Generator<AgendaProgress, AgendaDraft> {
  const datacenter = toFile(setup);
  const items: AgendaItem[] = lessonsFor(setup);
  const leftOut: string[] = [];
  const draft = (): AgendaDraft => ({
    file: { format: AGENDA_FORMAT, title: titleFor(setup), datacenter, items: [...items] },
    leftOut: [...leftOut],
  });
  let done = 0;
  const progress = (text: string) => ({
    draft: draft(),
    fraction: done++ / (RUNBOOK_FAILURES.length + NIGHTS),
    text,
  });
  const worstDisaster = worstDisastersOf(setup);
  const hasServices = rowsOf(setup).length > 0;
  if (!hasServices) leftOut.push('Disasters: The datacenter has no service that could go down.');
  for (const failure of hasServices ? RUNBOOK_FAILURES : []) {
    yield progress(`Playing “${RUNBOOK_TITLES[failure]}”…`);
    const disaster = worstDisaster(failure);
    if (disaster?.ok) items.push(packedItem(disaster.file, datacenter));
    else if (disaster) leftOut.push(`${strikeTitle(disaster.strike)}: ${disaster.reason} ${disaster.next}`);
    else leftOut.push(`${RUNBOOK_TITLES[failure]}: This failure hits no running virtual machine.`);
  }
  const nightOf = nightsOf(setup);
  for (let count = 0; count < NIGHTS; count += 1) {
    yield progress(`Preparing night ${count + 1}…`);
    const night = nightAfter(nightOf, draft().file);
    if (!night.ok) {
      leftOut.push(`${count === 0 ? 'Nights' : 'Further nights'} on call: ${night.reason}`);
      break;
    }
    items.push(night.item);
  }
  return draft();
}
