/**
 * Detects guesses: drastic actions that the learner takes without first obtaining evidence. An action that happens to
 * be right is still a guess.
 */
import type { JobKind } from '../../simulation/domain/actions/job-labels.ts';
import type { Inquiry } from '../../simulation/domain/exercise/evidence.ts';
import { isServing } from '../../simulation/domain/machines/vm-status.ts';
import type { TimedAction } from '../../simulation/domain/scenario.ts';
import { named } from '../../simulation/engine/checks/names.ts';
import type { World } from '../../simulation/engine/kernel/world.ts';
import type { Handover, Harm } from './harm/handover.ts';

/** `obtained` has the requests for evidence whose answers have arrived. */
type Known = { world: World; handover: Handover; obtained: readonly Inquiry[] };

/**
 * Returns a guess if the learner resets or turns off an unavailable virtual machine without having pinged it. Doing so
 * to an available machine counts as harm instead.
 */
const cutsPower = (name: string, { world, handover, obtained }: Known): Harm | undefined => {
  const vm = named(world, 'vms', name);
  if (!vm || isServing(vm) || !handover.vms.some(({ id }) => id === vm.id)) return undefined;
  if (obtained.some(({ evidence, of }) => evidence === 'ping' && of === name)) return undefined;
  const text = `${name} was reset or turned off before a ping had shown whether its guest was still running.`;
  return { id: `power ${name}`, text };
};

/**
 * Returns a guess if the learner takes over from other hosts with no evidence other than pings. A ping cannot
 * distinguish a host that is off from one that is out of reach.
 */
const takesOver = (actionText: string, { obtained }: Known): Harm | undefined =>
  obtained.some(({ evidence }) => evidence !== 'ping')
    ? undefined
    : {
        id: 'takeover',
        text: `${actionText} before anything had shown whether the other hosts were still running.`,
      };

/**
 * Must be called before the action runs. The returned function takes the kind of job that the action started, and
 * returns the guess if the action was one.
 */
export const guessIn = (action: TimedAction, known: Known): ((job?: JobKind) => Harm | undefined) => {
  if (action.do === 'resetVm' || action.do === 'turnOffVm') {
    const guess = cutsPower(action.vm, known);
    return () => guess;
  }
  return (job) => {
    if (action.do === 'forceQuorum') return takesOver('Quorum was forced', known);
    if (action.do === 'failOverSite' && action.forced)
      return takesOver(`${action.site} was failed over`, known);
    // `failOverVm` also finishes a planned failover, which is no guess. In that case it starts a job of another kind.
    return action.do === 'failOverVm' && job === action.do
      ? takesOver(`${action.vm} was failed over`, known)
      : undefined;
  };
};
