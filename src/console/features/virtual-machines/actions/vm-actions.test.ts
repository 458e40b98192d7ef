import { describe, expect, it } from 'vitest';
import { verdictQuestionsOf, withVerdicts } from '../../../ui/menus/checked.ts';
import { entryOf } from './vm-actions.ts';

const migration = (count: number, of: number, action: 'quickMigrate' | 'liveMigrate' = 'quickMigrate') => {
  const entries = [entryOf(action, { ids: `vm:1-${of}`, of })];
  const reason = count === 0 ? 'Busy.' : undefined;
  const verdict = { reason, count, refusal: null, accepted: '', targets: [], unfit: null };
  return withVerdicts(entries, new Map(verdictQuestionsOf(entries).map((asks) => [asks, verdict])))[0];
};

describe('the words of an entry', () => {
  it.each([
    [1, 1, 'Migrate…'],
    [3, 3, 'Migrate 3 of 3…'],
    [2, 3, 'Migrate 2 of 3…'],
    [0, 3, 'Migrate…'],
  ])('given %i of %i that take it, then it reads %s', (able, of, label) => {
    expect(migration(able, of).label).toBe(label);
  });

  it('given none of several, then the reason says so; given one of them, then it can be done', () => {
    expect(migration(0, 3).disabled).toBe('Not possible for any of the 3 selected virtual machines. Busy.');
    expect(migration(1, 3).disabled).toBeUndefined();
  });

  it('given several for a live migration, then all of them can be chosen: they go one after another', () => {
    const entry = migration(3, 3, 'liveMigrate');
    expect([entry.label, entry.disabled]).toEqual(['Live migrate 3 of 3…', undefined]);
  });

  it('given more than are asked about at once, then it says how many can be', () => {
    expect(migration(100, 100).disabled).toBeUndefined();
    expect(migration(101, 101).disabled).toBe(
      '101 virtual machines are selected. You can migrate at most 100 at the same time.',
    );
  });
});
