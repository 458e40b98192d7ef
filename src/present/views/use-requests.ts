/** The menu entries that inject failures into the open datacenter, and those that recover it. */
import { useState } from 'react';
import { useRunSimultaneously } from '../../console/api-hooks/simultaneous-actions.ts';
import { useRunAction } from '../../console/api-hooks/run-action.tsx';
import { usePlanMutation, useRecoveryPlan } from '../../console/api-hooks/recovery.ts';
import { faultOfferText } from '../../simulation/domain/forecasts/offers.ts';
import type { DatacenterState } from '../../console/store/datacenter-store.ts';
import { useDatacenter } from '../../console/store/hooks.tsx';
import { useReadOnly } from '../../console/store/selectors/rows.ts';
import { useVerdicts } from '../../console/ui/menus/checked.ts';
import type { StageMenuEntry, AudienceRequestEntries } from './menu.ts';
import { faultsFor, audienceRequestsOf, type AudienceRequest } from './requests.ts';
import type { PresentationState } from './use-presentation.ts';
import { recoveryOffersOf, whyNoPlan, type PlanResult, type RecoveryOffer } from './recovery-offers.ts';

/** Fetches the recovery plan, but only while the menu is open. An outdated plan is not offered. */
const usePlan = (state: DatacenterState | null): PlanResult => {
  const { data: plan, error, isOutdated } = useRecoveryPlan(state !== null && whyNoPlan(state) === null);
  if (error) return `The plan could not be made. ${error.detail}`;
  return isOutdated ? undefined : plan;
};

/** Returns no entries in a story, in a drill, or in a read-only window. */
export const useRequests = ({
  library,
  talk,
  cover,
  selected,
  attempt,
  setRefusal,
}: PresentationState): AudienceRequestEntries => {
  const runAction = useRunAction();
  const { mutate } = usePlanMutation('carryOutPlan');
  const readOnly = useReadOnly();
  const state = useDatacenter((all) =>
    cover === 'menu' && talk === null && readOnly === undefined && !all.isRedacted ? all : null,
  );
  const requests = state ? audienceRequestsOf(state, selected) : [];
  const verdicts = useVerdicts(requests.flatMap(({ faults }) => faults.map(faultOfferText)));
  const plan = usePlan(state);
  const runSimultaneously = useRunSimultaneously();
  const [isAsking, setAsking] = useState(false);
  if (!state) return { breaks: [], waysBack: [] };
  const entry = ({ work, ...offer }: RecoveryOffer): StageMenuEntry => ({
    ...offer,
    run: () =>
      attempt(() => {
        if (!work) throw new Error(offer.about);
        setRefusal(null);
        return work();
      }),
  });
  const inject = async (request: AudienceRequest) => {
    // A second press while Risks simulates the failures would break a second part.
    if (isAsking) return;
    setAsking(true);
    const names = request.asked && (await library.worstParts?.(request.asked()));
    setAsking(false);
    for (const fault of faultsFor(request, names ?? [])) void runAction('injectFault', { fault });
  };
  const runPlan = (mayRiskData: boolean) => mutate({ body: { mayRiskData } });
  return {
    breaks: requests.map((request) => {
      const { label, about, faults } = request;
      const refused = faults.map((fault) => verdicts.get(faultOfferText(fault))?.reason).find(Boolean);
      const work = !refused && faults.length > 0 && (() => inject(request));
      return entry({
        id: label,
        label,
        about: refused ?? (isAsking ? 'Finding the worst case…' : about),
        work,
      });
    }),
    waysBack: recoveryOffersOf(state, plan, {
      order: runAction,
      inTurn: (all) => void runSimultaneously(all),
      run: runPlan,
    }).map(entry),
  };
};
