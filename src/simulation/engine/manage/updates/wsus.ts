/** The updates that WSUS offers, as a pure function of the date, so nothing is queued or stored. */
import { localMs } from '../../../domain/load/curves.ts';
import type { Install } from '../../../domain/records/hardware.ts';
import { DAY, HOUR, type SimMs } from '../../../domain/units.ts';
import type { Update } from '../../../domain/hosts/updates.ts';
import type { ReadWorld } from '../../kernel/context.ts';

const KINDS = {
  S: { name: 'Security Update for Windows Server', needsRestart: true, appliesToCore: true },
  H: { name: 'Update for Hyper-V', needsRestart: true, appliesToCore: true },
  C: { name: 'Update for Failover Clustering', needsRestart: true, appliesToCore: true },
  I: { name: 'Security Update for Internet Explorer', needsRestart: true, appliesToCore: false },
  T: { name: 'Update for time zones', needsRestart: false, appliesToCore: true },
};
type Kind = keyof typeof KINDS;

/**
 * The monthly updates are invented. They add up to 17 a year for Server Core and 22 for a full installation, the rates
 * that Microsoft's virtualization blog gave in August 2009 (26 and 32 in 18 months).
 */
const MONTHS: readonly [name: string, kinds: readonly Kind[]][] = [
  ['January', ['S']],
  ['February', ['S', 'H', 'I']],
  ['March', ['T', 'I']],
  ['April', ['S', 'C']],
  ['May', ['T']],
  ['June', ['S', 'H', 'I']],
  ['July', ['S']],
  ['August', ['S', 'C']],
  ['September', ['T', 'I']],
  ['October', ['S', 'H', 'I']],
  ['November', ['S']],
  ['December', ['S']],
];

/**
 * Every datacenter starts out lacking one update from each of the last three patch days, so that there is something to
 * install.
 */
const BACKLOG: readonly Kind[] = ['S', 'C', 'H'];

const PUBLISHED_AT = 10 * HOUR;
const TUESDAY = 2;

/** In days since 1 January 1970, a Thursday. `month` counts from January of the year 0. */
const firstDayOf = (month: number): number => {
  const [year, inYear] = [String(Math.floor(month / 12)), String((month % 12) + 1)];
  return localMs(`${year.padStart(4, '0')}-${inYear.padStart(2, '0')}-01T00:00:00`) / DAY;
};

const secondTuesdayOf = (month: number): number => {
  const first = firstDayOf(month);
  const weekday = (((first + 4) % 7) + 7) % 7;
  return first + 7 + ((TUESDAY - weekday + 7) % 7);
};

/** The patch day of any month in simulated time, and the first month whose patch day comes after the start. */
const calendarOf = (startsAt: string) => {
  const [year, monthOfYear] = startsAt.slice(0, 10).split('-').map(Number);
  const month = 12 * year + monthOfYear - 1;
  const start = localMs(startsAt);
  const patchDay = (of: number): number => secondTuesdayOf(of) * DAY + PUBLISHED_AT - start;
  return { patchDay, first: patchDay(month) > 0 ? month : month + 1 };
};

export const offeredIn = ({
  datacenter,
  now,
}: Pick<ReadWorld, 'datacenter' | 'now'>): { updates: Update[]; nextPatchDayAt: SimMs } => {
  const { patchDay, first } = calendarOf(datacenter.startsAt);
  const updates: Update[] = [];
  const publish = (month: number, kind: Kind) => {
    const { name, ...needs } = KINDS[kind];
    const title = `${name} (${MONTHS[month % 12][0]} ${Math.floor(month / 12)})`;
    updates.push({ number: updates.length + 1, title, publishedAt: patchDay(month), ...needs });
  };
  BACKLOG.forEach((kind, i) => publish(first - BACKLOG.length + i, kind));
  let month = first;
  for (; patchDay(month) <= now; month += 1) for (const kind of MONTHS[month % 12][1]) publish(month, kind);
  return { updates, nextPatchDayAt: patchDay(month) };
};

/** Returns the updates that a host lacks and that apply to its installation. */
export const neededBy = (
  { updateLevel, install }: { updateLevel: number; install: Install },
  updates: readonly Update[],
): Update[] => updates.slice(updateLevel).filter(({ appliesToCore }) => appliesToCore || install === 'Full');
