/**
 * Whether a computer answers a ping. The command prompt and the evidence of a drill both use this. No firewall is
 * simulated.
 */
import { adapterObstacle } from '../machines/vm-devices.ts';
import type { Host } from '../records/hardware.ts';
import type { Site, SiteLink } from '../records/sites.ts';
import type { Vm, VmPhase } from '../records/virtual-machines.ts';
import { linkOf } from '../sites/reach.ts';
import { managementPorts } from './adapters.ts';

type End = Pick<Host, 'id' | 'site' | 'power'> & { [List in 'cuts' | 'nics']: Readonly<Host[List]> };

/** A null `from` is a management computer, which cuts between hosts or sites do not affect. */
export type PingOrigin = { from: End | null; links: readonly SiteLink[] };

export const isLineCut = ({ from, links }: PingOrigin, site: Site['id'] | null): boolean =>
  from !== null && linkOf(links, from.site, site)?.cut === true;

const cuts = (a: End, b: End, network: string | null): boolean =>
  a.cuts.some((cut) => (cut.other ?? b.id) === b.id && (cut.network ?? network) === network);

export const isCut = (origin: PingOrigin, to: End, network: string | null): boolean => {
  const { from } = origin;
  if (from === null || from.id === to.id) return false;
  return isLineCut(origin, to.site) || cuts(from, to, network) || cuts(to, from, network);
};

/** The name of a host resolves to the address of its parent partition. */
export const hostAnswers = (origin: PingOrigin, host: End): boolean => {
  const ports = managementPorts(host.nics);
  if (host.power.kind !== 'on') return false;
  return ports.length === 0
    ? !isCut(origin, host, null)
    : ports.some(({ link, network }) => link === 'up' && !isCut(origin, host, network));
};

export const isBooted = (phase: VmPhase): boolean =>
  phase.kind === 'running' && phase.guest.kind !== 'booting' && phase.guest.kind !== 'hung';

export type PingedGuest = Pick<Vm, 'phase' | 'connected' | 'testOf'> & Parameters<typeof adapterObstacle>[0];

/**
 * For a test failover, this also checks the adapters: it always counts as `connected`, because it has no users who
 * could miss it.
 */
export const hasNetwork = (vm: PingedGuest): boolean =>
  vm.connected && (vm.testOf === undefined || adapterObstacle(vm) === null);

/** Whether a guest answers a management computer. Its application need not work. */
export const guestReplies = (vm: PingedGuest): boolean => isBooted(vm.phase) && hasNetwork(vm);

export const guestAnswers = (
  origin: PingOrigin,
  vm: PingedGuest & Pick<Vm, 'lastHost'>,
  hostOf: (id: Host['id']) => End,
): boolean => guestReplies(vm) && !isCut(origin, hostOf(vm.lastHost), null);
