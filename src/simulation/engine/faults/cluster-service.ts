/** F-04 and F-05: the cluster service of a node is killed, or stops responding. */
import type { HostId } from '../../domain/ids.ts';
import type { Refusal } from '../../domain/refusals.ts';
import type { ReadWorld } from '../kernel/context.ts';
import { timingOf } from '../kernel/timing.ts';
import { checkFaultHostIsNode, checkFaultHostOn } from './checks.ts';
import { refuseFault, type FaultRule } from './fault-rule.ts';

const nodeOf = (world: ReadWorld, host: HostId) => world.nodes[world.hosts[host].node!];

const notRunning = (world: ReadWorld, host: HostId): Refusal =>
  refuseFault('service-not-running', 'host', {
    host: world.hosts[host].name,
    state: nodeOf(world, host).phase.kind,
  });

export const clusterServiceKill: FaultRule<'clusterServiceKill'> = {
  check: (world, { host }) =>
    checkFaultHostIsNode(world, host) ??
    checkFaultHostOn(world, host) ??
    (nodeOf(world, host).phase.kind === 'stopped' ? notRunning(world, host) : null),
  inject: (ctx, { host }, cause) => {
    const seconds = timingOf(ctx.world).serviceRestart / 1_000;
    ctx.emit('serviceKilled', { node: nodeOf(ctx.world, host).id, host }, { data: { seconds }, cause });
  },
  heal: () => {},
};

/** Needs an active member, because only a member has peers and a driver that expect heartbeats. */
export const clusterServiceHang: FaultRule<'clusterServiceHang'> = {
  check: (world, { host }) => {
    const no = checkFaultHostIsNode(world, host) ?? checkFaultHostOn(world, host);
    if (no) return no;
    const { phase, hungUntil, name } = nodeOf(world, host);
    if (phase.kind !== 'active') return notRunning(world, host);
    return hungUntil === null ? null : refuseFault('service-hung', 'host', { host: name });
  },
  inject: (ctx, { host }, cause) =>
    void ctx.emit('serviceHung', { node: nodeOf(ctx.world, host).id, host }, { cause }),
  heal: () => {},
};
