/**
 * Subscribes the pool update to the events that can affect servers and drives. A datacenter without a pool gets no
 * queue entry.
 */
import type { SimEventName } from '../../../domain/events.ts';
import type { Wiring } from '../../kernel/kernel.ts';
import { allOf } from '../../kernel/small-tables.ts';
import type { World } from '../../kernel/world.ts';
import { PRIORITY } from '../../kernel/priority.ts';

/** Its priority runs the update before the shared volumes, which then see the pool's new state. */
const poolUpdate = {
  rule: 'pools.follow',
  class: PRIORITY.quorum,
  when: ({ arrays }: World) => allOf(arrays).some(({ pool }) => pool),
} as const;

const EVENTS: readonly SimEventName[] = [
  'ordered',
  'faultInjected',
  'faultHealed',
  'hostStopError',
  'hostForcedOff',
  'hostUpgrading',
  'serviceLeft',
  'serviceStopped',
  'serviceDisowned',
  'serviceKilled',
  'quorumKept',
  'quorumNotEvaluated',
  'clusterDown',
  'clusterFormed',
  'clusterForced',
  'nodeJoined',
  'nodeQuarantined',
  'nodePaused',
  'nodeResumed',
];

export const withPools = (subscribers: Wiring['subscribers']): Wiring['subscribers'] => ({
  ...subscribers,
  ...Object.fromEntries(
    EVENTS.map((eventName) => [eventName, [...(subscribers[eventName] ?? []), poolUpdate]]),
  ),
});
