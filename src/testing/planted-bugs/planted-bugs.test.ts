/** Rules broken on purpose: what watches the runs must see each of them, or it watches nothing. */
import { describe, expect, it } from 'vitest';
import { hunt, noticed } from '../random-runs/bug-hunt.ts';
import { PLANTED } from './planted-bugs.ts';
import { eachNth } from '../sample-size.ts';

const MAX_COMMANDS = 6;

const TRIED = PLANTED.map(
  ([floor, what, wires, seen, ...likely]) => [floor, what, wires, seen, likely] as const,
);

describe('a rule broken on purpose', () => {
  it.each(TRIED)('%s: %s: is caught', (_, __, wires, seen, likely) => {
    expect(hunt(seen, wires, likely)?.wrong ?? 'nothing was noticed').toMatch(noticed(seen));
  });

  it.each(eachNth(5, TRIED))(
    '%s: %s: shrinks to a case that a person reads in a minute',
    (_, __, wires, seen, likely) => {
      expect(hunt(seen, wires, likely)?.fewestCommands()).toBeLessThanOrEqual(MAX_COMMANDS);
    },
  );
});
