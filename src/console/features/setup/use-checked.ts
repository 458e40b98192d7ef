/** Checks the draft after the entry has been drawn, and remembers the last state that could be built. */
import { useDeferredValue, useMemo, useState } from 'react';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { check, savedTextOf } from './draft/problems.ts';
import { TABLES } from './tables/sections.ts';

export const useChecked = (first: Scenario, scenario: Scenario) => {
  const settled = useDeferredValue(scenario);
  const checked = useMemo(() => check(settled, TABLES, first), [settled, first]);
  const [lastValid, setLastValid] = useState(checked.valid ?? first);
  if (checked.valid && checked.valid !== lastValid) setLastValid(checked.valid);
  return {
    ...checked,
    isChecking: settled !== scenario,
    validText: useMemo(() => savedTextOf(first, lastValid), [first, lastValid]),
  };
};
