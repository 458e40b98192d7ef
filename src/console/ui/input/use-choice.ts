import { useState } from 'react';

/**
 * State for a choice in a dialog that stays open while the datacenter changes. The first proposal is latched, and
 * afterward only the user changes it, so the button always submits the value that the user has read. By convention, a
 * value that becomes unusable stays selected and visible with the reason, and the button is disabled until the user
 * chooses again.
 *
 * `proposed` is null until there is something to propose.
 */
export const useChoice = <T extends string>(proposed: T | null): [T | null, (next: T) => void] => {
  const [chosen, choose] = useState(proposed);
  if (chosen === null && proposed !== null) choose(proposed);
  return [chosen ?? proposed, choose];
};
