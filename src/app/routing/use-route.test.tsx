import { act, renderHook } from '@testing-library/react';
import { expect, it } from 'vitest';
import { useRoute } from '../../console/routing/routing.ts';

it('given a function for going to a place, when the address changes, then it stays the same and starts from the new address', () => {
  history.replaceState(null, '', '#/hosts');
  const { result } = renderHook(useRoute);
  const { go } = result.current;
  act(() => go({ selected: 'host:2' }));
  act(() => go({ query: 'node' }));
  expect(result.current.route).toMatchObject({ view: 'hosts', selected: 'host:2', query: 'node' });
  expect(result.current.go).toBe(go);
});
