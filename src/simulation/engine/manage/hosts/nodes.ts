/** The actions on hosts and their cluster service. */
import { endQuarantine } from '../../cluster/membership/quarantine.ts';
import type { HostId } from '../../../domain/ids.ts';
import type { Reply } from '../../../protocol/commands.ts';
import { FAULT_CATALOGUE } from '../../../domain/faults.ts';
import { takesPower } from '../../../domain/faults/power.ts';
import { shownState } from '../../cluster/membership/component.ts';
import { beginLeave } from '../../cluster/membership/leave.ts';
import { pauseNode, resumeNode } from '../../cluster/membership/pause.ts';
import { startService } from '../../cluster/membership/service.ts';
import { turnOnHost } from '../../hardware/host.ts';
import { beginShutdown } from '../../hyperv/host-shutdown.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { endDrain } from '../roles/drain.ts';
import { advanceJob } from '../../vmm/job.ts';
import {
  accept,
  checkInOrder,
  checkKnownHost,
  refuse,
  type CheckResult,
  type CommandRule,
} from '../../checks/command-rule.ts';
import { checkKeepsQuorumWithout } from '../../checks/keeps-quorum.ts';
import { checkVersionHas } from '../../checks/version-has.ts';
import { checkHostOn, isInSetup } from '../../hardware/host-power.ts';

export const checkIsNode = (world: ReadWorld, host: HostId): CheckResult =>
  world.hosts[host].node === null ? refuse('not-a-node', 'host', { host: world.hosts[host].name }) : null;

export const checkPoweredOn = (world: ReadWorld, host: HostId): CheckResult =>
  checkHostOn(world, host, 'host');

export const checkStaysOn = (world: ReadWorld, host: HostId): CheckResult =>
  world.hosts[host].goingDown === null
    ? null
    : refuse('host-going-down', 'host', { host: world.hosts[host].name });

export const checkServiceAnswers = (world: ReadWorld, host: HostId): CheckResult => {
  const { node, name } = world.hosts[host];
  return node !== null && world.nodes[node].hungUntil !== null
    ? refuse('service-hung', 'host', { host: name })
    : null;
};

const nodeOf = (world: ReadWorld, host: HostId) => world.nodes[world.hosts[host].node!];

export const nodeAction = <N extends 'pauseNode' | 'resumeNode'>(
  ctx: Ctx,
  kind: N,
  host: HostId,
  failback = false,
): Reply<N> => {
  const { world } = ctx;
  const wanted = kind === 'pauseNode' ? 'Up' : 'Paused';
  const refusal = checkInOrder(
    () => checkKnownHost(world, host, 'host'),
    () => checkIsNode(world, host),
    () => {
      const state = shownState(world, nodeOf(world, host).id);
      return state === wanted
        ? null
        : refuse(kind === 'pauseNode' ? 'node-not-up' : 'node-not-paused', 'host', {
            host: world.hosts[host].name,
            state,
          });
    },
    () =>
      failback
        ? checkVersionHas(
            world.clusters[world.hosts[host].cluster!],
            'drain',
            'failback',
            'failing roles back',
          )
        : null,
  );
  if (refusal) return refusal;
  const { cause, job } = accept(ctx, kind, { host });
  (kind === 'pauseNode' ? pauseNode : resumeNode)(ctx, world.hosts[host].node!, cause);
  if (kind === 'resumeNode') endDrain(ctx, host, failback, cause);
  advanceJob(ctx, job, kind === 'pauseNode' ? 'nodePaused' : 'nodeResumed', cause);
  return { ok: true, value: { job } } as Reply<N>;
};

export const stopClusterService: CommandRule<'stopClusterService'> = (ctx, { host, keepQuorum }) => {
  const { world } = ctx;
  const refusal = checkInOrder(
    () => checkKnownHost(world, host, 'host'),
    () => checkIsNode(world, host),
    () => checkPoweredOn(world, host),
    () => checkServiceAnswers(world, host),
    () => {
      const node = nodeOf(world, host);
      if (node.phase.kind === 'stopped')
        return refuse('service-not-running', 'host', { host: node.name, state: node.phase.kind });
      return node.leaving === null ? null : refuse('node-leaving', 'host', { host: node.name });
    },
    () => (keepQuorum ? checkKeepsQuorumWithout(world, nodeOf(world, host).id) : null),
  );
  if (refusal) return refusal;
  const { cause, job } = accept(ctx, 'stopClusterService', { host });
  beginLeave(ctx, nodeOf(ctx.world, host).id, cause);
  return { ok: true, value: { job } };
};

/** A stopping service runs until its groups have left, and can be started only after that. */
export const checkServiceIsStopped = (world: ReadWorld, host: HostId): CheckResult => {
  const { phase, leaving, id, name } = nodeOf(world, host);
  if (phase.kind === 'stopped') return null;
  const state = shownState(world, id);
  return leaving === null
    ? refuse('service-running', 'host', {
        host: name,
        state: state === 'Down' ? 'Down only for the rest of the cluster' : state,
      })
    : refuse('service-stopping', 'host', { host: name });
};

export const startClusterService: CommandRule<'startClusterService'> = (ctx, { host }) => {
  const { world } = ctx;
  const refusal = checkInOrder(
    () => checkKnownHost(world, host, 'host'),
    () => checkIsNode(world, host),
    () => checkPoweredOn(world, host),
    () => checkStaysOn(world, host),
    () => checkServiceIsStopped(world, host),
  );
  if (refusal) return refusal;
  const { cause, job } = accept(ctx, 'startClusterService', { host });
  const { id } = nodeOf(world, host);
  startService(ctx, id, endQuarantine(ctx, id, 'an administrator cleared it', cause));
  return { ok: true, value: { job } };
};

const endHost = (ctx: Ctx, host: HostId, kind: 'shutDownHost' | 'restartHost') => {
  const { world } = ctx;
  const refusal = checkInOrder(
    () => checkKnownHost(world, host, 'host'),
    () => checkPoweredOn(world, host),
    () => checkStaysOn(world, host),
    () => checkServiceAnswers(world, host),
  );
  if (refusal) return refusal;
  const { cause, job } = accept(ctx, kind, { host });
  beginShutdown(ctx, host, kind === 'restartHost', cause);
  return { ok: true, value: { job } } as const;
};

export const shutDownHost: CommandRule<'shutDownHost'> = (ctx, { host }) =>
  endHost(ctx, host, 'shutDownHost');

export const restartHost: CommandRule<'restartHost'> = (ctx, { host }) => endHost(ctx, host, 'restartHost');

/** Refuses if a fault cuts the host's power. */
const checkHasPower = (world: ReadWorld, host: HostId): CheckResult => {
  const cut = Object.values(world.faults).find(({ fault }) =>
    takesPower(fault, host, world.hosts[host].site),
  );
  return cut
    ? refuse('host-has-no-power', 'host', {
        host: world.hosts[host].name,
        fault: FAULT_CATALOGUE[cut.fault.kind].label,
      })
    : null;
};

export const startHost: CommandRule<'startHost'> = (ctx, { host }) => {
  const { world } = ctx;
  const refusal = checkInOrder(
    () => checkKnownHost(world, host, 'host'),
    () => checkStaysOn(world, host),
    () => {
      const { power, name } = world.hosts[host];
      if (isInSetup(world.hosts[host])) return checkPoweredOn(world, host);
      return power.kind === 'off' ? null : refuse('host-not-off', 'host', { host: name, state: power.kind });
    },
    () => checkHasPower(world, host),
  );
  if (refusal) return refusal;
  const { cause, job } = accept(ctx, 'startHost', { host });
  turnOnHost(ctx, host, cause);
  return { ok: true, value: { job } };
};
