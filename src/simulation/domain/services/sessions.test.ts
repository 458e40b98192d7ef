import { describe, expect, it } from 'vitest';
import { CLIENT_KINDS } from './service.ts';
import { brokenShare, newConnection } from './sessions.ts';

describe('connections in a gap', () => {
  it('given 15 s, then none breaks; given 20 s, then 14 % of Outlook, 7 % of documents and 99 % of SQL clients', () => {
    expect(CLIENT_KINDS.filter((client) => brokenShare(client, 15_000) > 0)).toEqual([]);
    const percent = (['outlook', 'documents', 'sql'] as const).map((it) =>
      Math.round(100 * brokenShare(it, 20_000)),
    );
    expect(percent).toEqual([14, 7, 99]);
  });

  it('given a gap of 20 s, then a connection opened after 10 s fails at 31 s, and one after 12 s is made at 21 s', () => {
    expect(newConnection(10_000, 20_000)).toEqual({ connects: false, at: 31_000 });
    expect(newConnection(12_000, 20_000)).toEqual({ connects: true, at: 21_000 });
  });
});
