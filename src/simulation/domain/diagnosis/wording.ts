/** The building blocks of diagnosis texts: names, times, and verbs in the right tense and number. */
import { formatCount, formatDuration } from '../../../lib/format/format.ts';
import type { AbsentHost } from '../diagnosis.ts';
import type { NameOf } from '../outages/event-text.ts';
import type { AnyId, VmId } from '../ids.ts';
import { listed } from '../text/listed.ts';
import { MINUTE, SECOND, type SimMs } from '../units.ts';
import type { PromisedOutcome } from './promises.ts';

export type TextContext = {
  nameOf: NameOf;
  now: SimMs;
  clock: (at: SimMs) => string;
  /** Names the day as well, if `clock` does not. A copy can be days old. */
  datedClock?: (at: SimMs) => string;
  /** Use the past tense, as in a report. Such texts give no next steps and no predictions. */
  isPast?: boolean;
  /** The virtual machines that the previous sentence named, as `machinesText` wrote them. They get a pronoun. */
  named?: string | undefined;
};

/** Why something is down, and what happens or helps next, each as whole sentences. `next` may be empty. */
export type Explanation = {
  reason: string;
  next: string;
  /** The prediction in `next`, as data. */
  promise?: PromisedOutcome;
  /** The sentences of `reason`, some of which another reason may share. */
  parts?: readonly string[];
  /** The reason without its effect, for a text that has already stated the effect. */
  cause?: string;
};

/** The forms of each verb: present singular and plural, then past singular and plural. */
const VERBS = {
  is: ['is', 'are', 'was', 'were'],
  has: ['has', 'have', 'had', 'had'],
  does: ['does', 'do', 'did', 'did'],
  can: ['can', 'can', 'could', 'could'],
  cannot: ['cannot', 'cannot', 'could not', 'could not'],
  needs: ['needs', 'need', 'needed', 'needed'],
  runs: ['runs', 'run', 'ran', 'ran'],
  stays: ['stays', 'stay', 'stayed', 'stayed'],
  moves: ['moves', 'move', 'moved', 'moved'],
  sends: ['sends', 'send', 'sent', 'sent'],
  receives: ['receives', 'receive', 'received', 'received'],
  checks: ['checks', 'check', 'checked', 'checked'],
} as const;

export type Verbs = Record<keyof typeof VERBS, string> & { it: string; its: string; them: string };

/** Returns the verbs and pronouns for a subject of `count` things. */
export const verbsFor = (count: number, { isPast }: Pick<TextContext, 'isPast'>): Verbs => {
  const form = Number(count !== 1) + (isPast ? 2 : 0);
  const verbs = Object.fromEntries(Object.entries(VERBS).map(([name, forms]) => [name, forms[form]]));
  const [it, its, them] = count === 1 ? ['it', 'its', 'it'] : ['they', 'their', 'them'];
  // The keys are those of the table.
  return { ...(verbs as Record<keyof typeof VERBS, string>), it, its, them };
};

/** Lists names in the order of the datacenter file. */
export const namesOf = (ids: readonly AnyId[], { nameOf }: Pick<TextContext, 'nameOf'>): string =>
  listed(ids.toSorted((a, b) => a.length - b.length || (a < b ? -1 : 1)).map(nameOf));

/** "SQL01", "SQL01 and WEB01", "16 virtual machines". `areOthers`: "16 other virtual machines". */
export const machinesText = (
  vms: readonly VmId[],
  textContext: Pick<TextContext, 'nameOf'>,
  areOthers = false,
): string =>
  vms.length <= 2
    ? namesOf(vms, textContext)
    : `${formatCount(vms.length)} ${areOthers ? 'other ' : ''}virtual machines`;

export const sentences = (...parts: (string | false | null | undefined)[]): string =>
  parts.filter(Boolean).join(' ');

/** Capitalizes a clause only if it begins with "the", "no" or "a", so that a name keeps its spelling. */
export const capitalized = (clause: string): string =>
  clause.replace(/^(the|no|a) /, (word) => `${word[0].toUpperCase()}${word.slice(1)}`);

/** Lowercases the first letter of a step, which begins with a verb, for use inside a sentence. */
export const lowered = (step: string): string => step.charAt(0).toLowerCase() + step.slice(1);

/** Joins clauses: "a", "a, and b", "a, b, and c". Unlike names, two clauses need the comma. */
export const clauses = (all: readonly string[]): string =>
  all.length < 2 ? all.join('') : `${all.slice(0, -1).join(', ')}, and ${all.at(-1)}`;

/** Formats a remaining time in whole seconds, never as 0. */
export const timeLeftText = (ms: number): string =>
  formatDuration(Math.max(1, Math.ceil(ms / SECOND)) * SECOND);

/** Formats a predicted time, rounded up: to 5 s below a minute, to 30 s below 5 min, and to minutes beyond. */
export const approximateTimeText = (ms: number): string => {
  const unit = ms < MINUTE ? 5 * SECOND : ms < 5 * MINUTE ? 30 * SECOND : MINUTE;
  return formatDuration(Math.max(1, Math.ceil(ms / unit)) * unit);
};

const ABSENCES: Record<AbsentHost['why'] | 'restarting', (who: string, v: Verbs, one: Verbs) => string> = {
  noPower: (who, v) => `${who} ${v.has} no power`,
  shutDown: (who, v) => `${who} ${v.is} shut down`,
  shuttingDown: (who, v) => `${who} ${v.is} shutting down`,
  booting: (who, v) => `${who} ${v.is} booting`,
  restarting: (who, v) => `${who} ${v.is} restarting`,
  serviceStopped: (who, _, one) => `the cluster service on ${who} ${one.is} stopped`,
  serviceRestarting: (who, _, one) => `the cluster service on ${who} ${one.has} not restarted yet`,
  serviceHung: (who, _, one) => `the cluster service on ${who} ${one.is} not responding`,
  leaving: (who, _, one) => `the cluster service on ${who} ${one.is} stopping`,
  otherOs: (who, v) => `${who} ${v.runs} another version of Windows Server`,
  noDirectory: (who, v) => `${who} ${v.cannot} join without a domain controller`,
  noWitnessDisk: (who, v) => `${who} ${v.cannot} join without a path to the witness disk`,
  cutOff: (who, v) => `${who} ${v.is} cut off from the cluster`,
  joining: (who, v) => `${who} ${v.is} still joining the cluster`,
  paused: (who, v) => `${who} ${v.is} paused`,
  quarantined: (who, v) => `${who} ${v.is} quarantined`,
  destroyed: (who, v) => `${who} ${v.is} destroyed`,
  attacked: (who) => `the ransomware stopped ${who}`,
};

/** "NODE2 and NODE4 have no power, and NODE3 is booting". */
export const absentText = (absent: readonly AbsentHost[], textContext: TextContext): string =>
  clauses(
    [...Map.groupBy(absent, ({ why, isGoingDown }) => (isGoingDown ? 'restarting' : why))].map(
      ([why, all]) => {
        const hosts = all.map(({ host }) => host);
        return ABSENCES[why](
          namesOf(hosts, textContext),
          verbsFor(hosts.length, textContext),
          verbsFor(1, textContext),
        );
      },
    ),
  );

/** Returns the words for virtual machines as the subject that begins a sentence, and as an object. */
export const mentionOf = (vms: readonly VmId[], textContext: Pick<TextContext, 'nameOf' | 'named'>) => {
  const who = machinesText(vms, textContext);
  if (who !== textContext.named) return { subject: who, object: who };
  return vms.length === 1 ? { subject: 'It', object: 'it' } : { subject: 'They', object: 'them' };
};

export const explanationPartsOf = ({ reason, parts = [reason] }: Explanation): readonly string[] => parts;

/** Returns a reason of several sentences. */
export const inParts = (...all: (string | false | null | undefined)[]): Omit<Explanation, 'next'> => {
  const parts = all.flatMap((part) => part || []);
  return { reason: sentences(...parts), parts };
};
