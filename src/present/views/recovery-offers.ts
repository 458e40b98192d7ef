/**
 * The ways to recover that the stage offers: repairing everything, running the engine's recovery plan, or the site
 * failover that the plan names.
 */
import type { RunAction } from '../../console/api-hooks/run-action.tsx';
import { sentences } from '../../simulation/domain/diagnosis/wording.ts';
import { failoverArgs, replicaFailoverActions } from '../../simulation/domain/outages/failover-actions.ts';
import type { DescribedPlan } from '../../simulation/domain/outages/recovery-plan.ts';
import { losesAnything, copyLossText } from '../../simulation/domain/array-replication/loss.ts';
import { hasPlan } from '../../console/view-models/outages/down.ts';
import { runPlanOffer, TRYING } from '../../console/view-models/problems/plan-offer.ts';
import { nextStepText } from '../../console/view-models/problems/to-do.ts';
import { underWayIn } from '../../console/view-models/advice/under-way.ts';
import type { DatacenterState } from '../../console/store/datacenter-store.ts';
import { missingCountIn } from '../../console/store/selectors/vms/never-started.ts';
import { formatQuantity } from '../../lib/format/format.ts';
import { hasReplicasIn } from '../../console/store/selectors/vms/vm-rows.ts';

/** If `work` is false, `about` says why there is nothing to do. `id` is stable when the label changes. */
export type RecoveryOffer = { id: string; label: string; about: string; work: (() => unknown) | false };

/** A string says why the plan could not be made. Undefined means that it is still being made. */
export type PlanResult = DescribedPlan | string | undefined;

export type RecoveryCallbacks = {
  order: RunAction;
  /** Starts actions that wait for each other, as one gesture. */
  inTurn: (actions: ReturnType<typeof replicaFailoverActions>) => void;
  run: (mayRiskData: boolean) => void;
};

export const BRING_BACK = 'Bring back';
export const RUN_PLAN_LABEL = 'Carry out the plan';

const MAX_STEPS = 3;

/**
 * Returns why no plan is offered, and so none has to be made, or null. Starting another would end or undo the work in
 * progress.
 */
export const whyNoPlan = (state: DatacenterState): string | null => {
  if (state.planned.length > 0) return nextStepText(state);
  if (underWayIn(state).holdsPlan) return 'A site failover is running.';
  // Machines that are still restarting count as a problem, because only a plan can determine whether all will fit.
  const isIntact =
    state.tables.faults.size + state.diagnosis.machines.length + missingCountIn(state) === 0 &&
    !hasPlan(state);
  return isIntact ? 'Nothing is waiting for a repair.' : null;
};

/** Describes the first steps of a plan. A step that risks data is always included. */
const stepsText = ({ stages }: DescribedPlan): string => {
  const named = stages.filter(({ risk }, i) => i < MAX_STEPS || risk !== null);
  const more = stages.length - named.length;
  return sentences(
    ...named.map(({ text, risk }) => sentences(`${text}.`, risk !== null && risk)),
    more > 0 && `The plan has ${formatQuantity(more, 'more step')}.`,
  );
};

const repairOffer = ({ tables }: DatacenterState, { order }: RecoveryCallbacks): RecoveryOffer => ({
  id: 'Repair everything',
  label: 'Repair everything',
  about: tables.faults.size > 0 ? 'Repairs all that is broken.' : 'Nothing is broken.',
  work: tables.faults.size > 0 && (() => void order('healEverything', {})),
});

/**
 * Offers to run the plan even before it is shown, because the worker makes its own, and refuses a risk that was not
 * named.
 */
const planOffer = (known: PlanResult, { run }: RecoveryCallbacks): RecoveryOffer => {
  if (typeof known === 'string')
    return { id: RUN_PLAN_LABEL, label: RUN_PLAN_LABEL, about: known, work: false };
  const { label, mayRiskData } = runPlanOffer(known);
  return {
    id: RUN_PLAN_LABEL,
    label,
    about: known ? sentences(stepsText(known), known.outlook) : TRYING,
    work: known?.stages.length !== 0 && (() => run(mayRiskData)),
  };
};

const NO_FAILOVER =
  'The plan finds no site failover that would help. The card of a site says what one would do.';

const NO_REPLICA = 'The plan finds no failover to a replica that would help.';

/** Offers a failover only once the plan is known, because the audience must first see what work would be lost. */
const failoverOffer = (
  known: PlanResult,
  { order, inTurn }: RecoveryCallbacks,
  none: string,
): RecoveryOffer => {
  const { failover: site, replicaFailover: replicas } = typeof known === 'object' ? known : {};
  const way = site ?? replicas;
  const isPlanned =
    typeof known === 'object' &&
    known.stages.some(({ steps: [{ name }] }) => name === 'failOverVm' || name === 'failOverSite');
  const start = () => {
    if (site) void order('failOverSite', failoverArgs(site));
    else inTurn(replicaFailoverActions(replicas!));
  };
  return {
    id: 'Fail over',
    label: way && losesAnything(way) ? `Fail over and lose ${copyLossText(way)}` : 'Fail over',
    about: way
      ? way.text
      : typeof known === 'object'
        ? isPlanned
          ? 'The failover is a step of the plan.'
          : none
        : (known ?? TRYING),
    work: way ? start : false,
  };
};

export const recoveryOffersOf = (
  state: DatacenterState,
  plan: PlanResult,
  callbacks: RecoveryCallbacks,
): RecoveryOffer[] => {
  const known = whyNoPlan(state) ?? plan;
  const hasCopies = [...state.tables.arrays.values()].some(({ site, replication }) => site && replication);
  const hasReplicas = hasReplicasIn(state);
  return [
    repairOffer(state, callbacks),
    planOffer(known, callbacks),
    ...(hasCopies || hasReplicas
      ? [failoverOffer(known, callbacks, hasCopies ? NO_FAILOVER : NO_REPLICA)]
      : []),
  ];
};
