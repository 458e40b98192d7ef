/** Why a service is not Available, and what its users notice, in words. */
import { formatCount, formatDuration } from '../../format/format.ts';
import type { NameOf } from '../outages/fact-text.ts';
import type { SimMs } from '../units.ts';
import type { ClientKind, MemberDown, Service, Stretch } from './service.ts';
import { brokenShare, NAME_WAITS_MS, newConnection } from './sessions.ts';

const downText = ({ member, planned }: MemberDown, nameOf: NameOf, is: string): string => {
  if (member.startsWith('server:')) return `${nameOf(member)} ${is} not answering`;
  const subject = member.startsWith('vm:') ? nameOf(member) : `the application of ${nameOf(member)}`;
  return `${subject} ${is} down${planned ? ' as planned' : ''}`;
};

/** The first cause, as a clause that can follow "because". */
export const causeText = (
  { cause, through, recovering }: Stretch,
  nameOf: NameOf,
  isOver = false,
): string => {
  const is = isOver ? 'was' : 'is';
  if (cause.kind === 'slow') return isOver ? cause.pastReason : cause.reason;
  if (cause.kind === 'absent') return `no machine of ${through.at(-1) ?? 'this service'} ${is} in operation`;
  return recovering && !isOver
    ? `${downText(cause, nameOf, 'was')}, and the connection to ${through[0]} is not restored yet`
    : downText(cause, nameOf, is);
};

const WITHOUT_SERVICE: Record<ClientKind, string> = {
  browser: 'Pages fail to load.',
  outlook: 'Outlook shows old mail and keeps new mail in the Outbox.',
  documents: 'Open documents stay in their programs, but cannot be saved.',
  sql: 'Running statements fail, and open forms are lost.',
  'remote-desktop': 'Remote Desktop freezes.',
  none: 'Requests get no answer.',
};

const NAME_FAILS_MS = NAME_WAITS_MS.reduce((sum, ms) => sum + ms);
const WITHOUT_ROLE = {
  directory: 'Open sessions continue, but new logons to the network fail.',
  dns: `Cached names keep working, and others fail after ${formatDuration(NAME_FAILS_MS)}.`,
};

const lostText = (service: Service, { cause, through }: Stretch, gapMs: SimMs): string => {
  if (service.role) return WITHOUT_ROLE[service.role];
  const isPause = cause.kind === 'down' && !cause.memory && through.length === 0;
  return service.client === 'browser' && isPause && newConnection(0, gapMs).connects
    ? 'Pages load after a delay.'
    : WITHOUT_SERVICE[service.client];
};

const weakenedText = ({ role, uses }: Service, { through: [other] }: Stretch): string => {
  if (other !== undefined)
    return uses.includes(other)
      ? `It works, but without ${other}.`
      : `Open sessions continue without ${other}, but new ones may fail.`;
  return role === 'dns'
    ? `Names that are not cached can take ${formatDuration(NAME_WAITS_MS[0])} longer.`
    : 'Its other machines take over the users.';
};

/** The part of the sessions of a service that a stretch breaks; null if it reaches none. */
const brokenBy = ({ client, machines, role }: Service, stretch: Stretch, gapMs: SimMs): number | null => {
  const { cause, through, lost } = stretch;
  const isOwn = through.length === 0;
  if (cause.kind !== 'down' || client === 'none' || role || (lost === 0 && !isOwn)) return null;
  const reached = lost || 1 / machines.length;
  // A session outlives what its service needs, unless it is a connection to that database.
  if (!isOwn && client !== 'sql') return 0;
  return reached * (cause.memory ? 1 : brokenShare(client, gapMs));
};

/** `sessions`: how many were open when the stretch began. `gapMs`: how long its machine has not answered. */
export const noticeOf = (
  service: Service,
  stretch: Stretch,
  { sessions, gapMs }: { sessions: number; gapMs: SimMs },
): { notice: string; sessionsLost: number } => {
  const { cause, lost, state } = stretch;
  if (cause.kind === 'slow')
    return { notice: `Responses take ${cause.factor.toFixed(1)} times as long as usual.`, sessionsLost: 0 };
  const broken = sessions === 0 ? null : brokenBy(service, stretch, gapMs);
  const sessionsLost = Math.round(sessions * (broken ?? 0));
  const part =
    state === 'Degraded' && lost > 0 && `This affects ${Math.max(1, Math.round(100 * lost))} % of its users.`;
  const fate =
    sessionsLost === 0
      ? 'Sessions are kept.'
      : `Sessions lost: ${formatCount(sessionsLost)} of ${formatCount(sessions)}.`;
  const sentences = [
    lost > 0 ? lostText(service, stretch, gapMs) : weakenedText(service, stretch),
    part,
    broken !== null && fate,
  ];
  return { notice: sentences.filter(Boolean).join(' '), sessionsLost };
};
