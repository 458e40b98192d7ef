import { useState } from 'react';

/**
 * A choice in a dialog that stays open while things change. The rule for all of them: what the button names when it is
 * pressed is what is sent, and only a person changes it. So a value that the dialog proposes is chosen as soon as it is
 * shown: if it changed on its own, a person who has just read it would send another one. What can't be used any more
 * stays chosen and in sight, with the reason, and the button waits until a person chooses again.
 *
 * `proposed` is null until there is something to propose.
 */
export const useChoice = <T extends string>(proposed: T | null): [T | null, (next: T) => void] => {
  const [chosen, choose] = useState(proposed);
  if (chosen === null && proposed !== null) choose(proposed);
  return [chosen ?? proposed, choose];
};
