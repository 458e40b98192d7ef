/** What a user who is connected to a virtual machine sees. The pane, the API, the prompt and conditions all read this. */
import { hostAnswers } from '../hosts/ping.ts';
import { isActive } from '../machines/vm-status.ts';
import type { Vm } from '../records/virtual-machines.ts';
import { SECOND, type SimMs } from '../units.ts';
import { fateOf, textsOfNote, type NoteFate, type NoteTexts } from './note.ts';
import { pingGapsOf, type PingGap } from './pings.ts';
import { runningMs } from './uptime.ts';

/** `dimmed`: the last picture of a guest that is frozen, hangs or is shutting down. */
export const GUEST_SCREENS = [
  'desktop',
  'dimmed',
  'booting',
  'stopError',
  'stopped',
  'connectionLost',
] as const;
export type GuestScreen = (typeof GUEST_SCREENS)[number];

export type GuestReading = {
  at: SimMs;
  screen: GuestScreen;
  note: NoteTexts & { fate: NoteFate | null };
  /** null: the guest is off, hangs or has crashed. */
  uptimeMs: SimMs | null;
  bootedAt: SimMs | null;
  pingGaps: PingGap[];
};

type Guest = Pick<Vm, 'phase' | 'outage' | 'group' | 'bootedAt' | 'ranMs' | 'stopErrorAt' | 'note'> & {
  pingChanges: readonly SimMs[];
};
type LastHost = Parameters<typeof hostAnswers>[1];

/** How long a Stop error stays on screen; our choice, long enough to read. It does not delay the boot. */
const STOP_ERROR_MS = 5 * SECOND;

/**
 * Whether the connection depends on the last host. A role that was stopped on purpose may belong to another node by
 * now.
 */
const needsLastHost = ({ phase, group, outage }: Guest): boolean =>
  isActive(phase) || group === null || outage?.planned === false;

/** Returns the screen that a connected user sees (R-1905). */
const guestScreenOf = (vm: Guest, lastHost: LastHost, now: SimMs): GuestScreen => {
  const { phase, stopErrorAt } = vm;
  if (needsLastHost(vm) && !hostAnswers({ from: null, links: [] }, lastHost)) return 'connectionLost';
  if (phase.kind === 'off') return 'stopped';
  if (phase.kind === 'starting') return 'booting';
  const { kind, since } = phase.guest;
  if (kind === 'booting')
    return stopErrorAt !== null && stopErrorAt === vm.bootedAt && now < stopErrorAt + STOP_ERROR_MS
      ? 'stopError'
      : 'booting';
  if (kind === 'hung') return since === stopErrorAt ? 'stopError' : 'dimmed';
  return kind !== 'shuttingDown' && (phase.kind === 'running' || phase.kind === 'switching')
    ? 'desktop'
    : 'dimmed';
};

export const readGuest = (vm: Guest, lastHost: LastHost, at: SimMs): GuestReading => {
  const { phase, note, bootedAt } = vm;
  const screen = guestScreenOf(vm, lastHost, at);
  const hasUptime = 'guest' in phase && phase.guest.kind !== 'hung' && screen !== 'stopError';
  return {
    at,
    screen,
    note: { ...textsOfNote(note), fate: fateOf(note, screen === 'desktop' && phase.kind === 'running') },
    uptimeMs: hasUptime ? runningMs(vm, at) : null,
    bootedAt,
    pingGaps: pingGapsOf(vm, at),
  };
};
