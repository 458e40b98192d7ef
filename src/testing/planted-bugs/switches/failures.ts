/** Switches that disable the rules of groups that fail, lose their node or wait. */
import type { GroupId, NodeId, ResourceId } from '../../../simulation/domain/ids.ts';
import type { policiesOf } from '../../../simulation/domain/clusters/policies.ts';
import type { Ctx, ReadWorld } from '../../../simulation/engine/kernel/context.ts';
import { allEvents } from '../../../simulation/engine/kernel/history.ts';
import { always, idle, off, type SwitchedOff } from './off.ts';

/** Counts a group's events of one kind so far. */
const eventCountOf = (ctx: unknown, id: unknown, kind: string): number =>
  allEvents((ctx as Ctx).world.history).filter((event) => event.kind === kind && event.ids.group === id)
    .length;

export const FAILURE_SWITCHES: readonly SwitchedOff[] = [
  off('R-04', 'every draw comes out alike', 'random-owners', ['kernel/random.ts', 'keyedRandom'], always(0)),
  off('R-79', 'nobody takes over', 'node-dies', ['cluster/groups/takeover.ts', 'takeOver'], idle),
  off(
    'R-79',
    'one group is taken over, and no other beside it',
    'random-owners',
    ['cluster/groups/group.ts', 'changeOwner'],
    (real) => {
      let busy = false;
      return (...args) => {
        if (!busy) real(...args);
        busy = true;
      };
    },
  ),
  off(
    'R-70',
    'nobody tries a second time',
    'two-tries-on-each-node',
    ['cluster/resources/failure.ts', 'restartResource'],
    idle,
  ),
  off(
    'R-71',
    'every move counts',
    'only-failures-are-counted',
    ['cluster/groups/failover-budget.ts', 'budgetIsSpent'],
    () => (ctx, id) => eventCountOf(ctx, id, 'groupOwnerChanged') > 0,
  ),
  off(
    'R-72',
    'a failover counts for ever',
    'one-failover-in-six-hours',
    ['cluster/groups/failover-budget.ts', 'budgetIsSpent'],
    () => (ctx, id) => eventCountOf(ctx, id, 'groupFailingOver') > 0,
  ),
  off(
    'R-73',
    'what was tried once is never tried again',
    'back-where-it-failed-before',
    ['cluster/groups/failover-policy.ts', 'targetAfterFailure'],
    (real) => {
      const tried = new Set<unknown>();
      return (world, id, from) => {
        tried.add(from);
        const to = real(world, id, from);
        return tried.has(to) ? null : to;
      };
    },
  ),
  off(
    'R-74',
    'a Failed group is not tried again',
    'failed-until-the-hour',
    ['cluster/resources/failure.ts', 'retryGroup'],
    idle,
  ),
  off(
    'R-74',
    'a try that its owner cannot give costs nothing',
    'a-try-that-a-paused-node-cannot-give',
    ['cluster/groups/failover-budget.ts', 'budgetIsSpent'],
    always(false),
  ),
  off(
    'R-409',
    'what is left Failed stays so',
    'left-failed-by-policy',
    ['cluster/resources/failure.ts', 'retryResource'],
    idle,
  ),
  off(
    'R-75',
    'one that stays Failed takes its group along',
    'one-stays-failed-the-other-runs',
    ['../domain/clusters/policies.ts', 'policiesOf'],
    (real) => (resource) => ({ ...(real(resource) as ReturnType<typeof policiesOf>), restartAction: 2 }),
  ),
  off(
    'R-76',
    'a machine that can not start is not missed',
    'a-group-online-in-part',
    ['cluster/resources/failure.ts', 'resourceHasFailed'],
    idle,
  ),
  off(
    'R-77',
    'a machine that is restoring goes on',
    'what-leaves-with-a-failure',
    ['hyperv/saved-state.ts', 'abandonRestore'],
    idle,
  ),
  off(
    'R-78',
    'a stranded group is forgotten',
    'one-waits-for-its-node',
    ['cluster/groups/group.ts', 'placeStranded'],
    idle,
  ),
  off(
    'R-85',
    'a Paused node restarts what fails',
    'a-failure-on-a-paused-node',
    ['cluster/resources/failure.ts', 'resourceHasFailed'],
    (real) => (ctx, id, reason, cause) => {
      const { world } = ctx as { world: ReadWorld };
      const { owner } = world.groups[world.resources[id as ResourceId].group];
      const node = (ctx as Ctx).edit('nodes', owner as NodeId);
      node.paused = false;
      real(ctx, id, reason, cause);
      node.paused = true;
    },
  ),
  off(
    'R-87',
    'nobody is kept apart',
    'anti-affinity',
    ['cluster/groups/failover-policy.ts', 'targetAfterNodeLoss'],
    (real) => (ctx, id) => {
      const group = (ctx as Ctx).edit('groups', id as GroupId);
      const { antiAffinity } = group;
      group.antiAffinity = [];
      const to = real(ctx, id);
      group.antiAffinity = antiAffinity;
      return to;
    },
  ),
];
