import { expect, it, vi } from 'vitest';
import { CHECKS } from './checks.ts';
import { sweepShare } from './share.ts';

it('given the name of a check, then a share runs that one and no other', () => {
  const [chosen, other] = [vi.spyOn(CHECKS.pools, 'untrue'), vi.spyOn(CHECKS.invariants, 'untrue')];
  expect(sweepShare(['sample-0'], ['pools'])).toMatchObject({ sweeps: 1, failures: [] });
  expect(chosen).toHaveBeenCalled();
  expect(other).not.toHaveBeenCalled();
});
