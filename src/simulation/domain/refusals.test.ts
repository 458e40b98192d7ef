/** How refusals read: what was refused, why, and a next step that begins with what to do. */
import { describe, expect, it } from 'vitest';
import { fillRefusal } from './refusals/refusal-info.ts';
import { REFUSALS } from './refusals.ts';
import { UNCLEAR } from './testing/unclear.ts';

/** What an administrator can do in the console, in the words of its buttons. */
const VERBS =
  'Add|Bring|Change|Choose|Check|Configure|Connect|Convert|Create|Cut|Drain|Enable|Enter|Evict|Extend|Fail|Free up|Heal|' +
  'Install|Mark|Move|Present|Reconnect|Remove|Replace|Reset|Restore|Resume|Save|Shut down|Start|Stop|Turn|Upgrade|Use|Wait';
const BEGINS_WITH_VERB = new RegExp(`^(If [^,]+, (${VERBS.toLowerCase()})|(${VERBS}))\\b`);

const all = Object.entries(REFUSALS);

describe('every refusal', () => {
  it.each(all)('%s reads as plain English', (_, { title, reason, next }) => {
    expect(`${title}. ${reason} ${next}`).not.toMatch(UNCLEAR);
    expect(title).toMatch(/^[A-Z].*[^.]$/);
    expect(reason).toMatch(/^[A-Z{].*\.$/);
  });

  it.each(all.filter(([, { next }]) => next !== ''))(
    '%s has a next step that says what to do',
    (_, { next }) => {
      expect(next).toMatch(BEGINS_WITH_VERB);
      expect(next).toMatch(/\.$/);
      expect(next).not.toMatch(/nothing (has|needs) to be/i);
    },
  );
});

describe('a number in a refusal', () => {
  const info = { title: 'In use', reason: '{vm} has {count|checkpoint|checkpoints}.', next: '' };

  it.each([
    [1, 'SQL01 has 1 checkpoint.'],
    [3, 'SQL01 has 3 checkpoints.'],
  ])('given %d, then the words around it agree with it', (count, text) => {
    expect(fillRefusal(info, { vm: 'SQL01', count }).reason).toBe(text);
  });
});
