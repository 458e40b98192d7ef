/** Replaces refusals that would reveal the cause of a drill's problem. */
import { HIDDEN } from '../../../simulation/domain/terms/hidden.ts';
import type { Offer, OfferVerdict } from '../../../simulation/domain/forecasts/offers.ts';
import type { Refusal } from '../../../simulation/domain/refusals.ts';
import type { LinkError } from '../../../simulation/protocol/messages.ts';

export const hiddenError = (message = HIDDEN.anything): LinkError => ({
  ok: false,
  error: 'hidden',
  message,
});

/** A cluster that is down does not say whether it lacks votes or a domain controller. */
export const withoutDiagnosis = <T extends Refusal | null>(refusal: T): T | Refusal =>
  refusal?.because === 'no-quorum' || refusal?.because === 'no-directory-to-form'
    ? { ...refusal, because: 'no-quorum', facts: { cluster: refusal.facts.cluster, why: 'is not running' } }
    : refusal;

export const redactRefusal = (refusal: Refusal): Refusal | LinkError => {
  if (refusal.because === 'host-has-no-power')
    return hiddenError(`${refusal.facts.host} does not respond to the request to start. ${HIDDEN.cause}`);
  if (refusal.because === 'host-not-on' && refusal.facts.state === 'off')
    return { ...refusal, facts: { ...refusal.facts, state: 'not responding' } };
  return 'fault' in refusal.facts
    ? hiddenError(`The action failed. ${HIDDEN.cause}`)
    : withoutDiagnosis(refusal);
};

/**
 * Redacts a verdict that was reached on masked records. If its reason must still be hidden, the entry stays enabled
 * without one.
 */
export const redactVerdict = (verdict: OfferVerdict, { action }: Offer): OfferVerdict => {
  // No fault is injected in a drill, and its refusal would call a silent host powered off.
  const refusal = action !== 'injectFault' && verdict.refusal && redactRefusal(verdict.refusal);
  return { ...verdict, refusal: refusal && 'because' in refusal ? refusal : null };
};
