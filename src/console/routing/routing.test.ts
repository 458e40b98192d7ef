import { describe, expect, it } from 'vitest';
import { parseRoute, formatRoute } from './routing.ts';

describe('the address', () => {
  it('given a place, when it is written and read, then it is the same place', () => {
    const route = {
      view: 'virtual-machines',
      selected: 'vm:7',
      tab: 'why',
      query: 'sql & co',
      within: 'host:2',
    } as const;
    expect(parseRoute(formatRoute(route))).toEqual(route);
    expect(formatRoute(route)).toContain('selected=vm:7');
  });

  it.each(['', '/', '/nowhere', '/<script>', '/overview/deeper'])(
    'given %j, then it is the overview',
    (hash) => {
      expect(parseRoute(hash).view).toBe('overview');
    },
  );

  it('given an overlong value, then it is cut, not dropped', () => {
    expect(parseRoute(`/hosts?q=${'x'.repeat(5_000)}`).query).toBe('x'.repeat(200));
  });

  it('given a view in capitals or with a final slash, then it is that view', () => {
    expect(parseRoute('/Hosts/?q=a').view).toBe('hosts');
  });
});
