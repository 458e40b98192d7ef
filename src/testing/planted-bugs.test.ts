/** Rules broken on purpose: what watches the runs must see each of them, or it watches nothing. */
import { describe, expect, it } from 'vitest';
import { hunt, noticed } from './hunt.ts';
import { PLANTED } from './planted-bugs.ts';

const MOST_COMMANDS = 6;

describe('a rule broken on purpose', () => {
  it.each(PLANTED)(
    '%s: %s: is caught, and shrinks to a case that a person reads in a minute',
    (_, __, wires, seen) => {
      const caught = hunt(seen, wires);
      expect(caught?.wrong ?? 'nothing was noticed').toMatch(noticed(seen));
      expect(caught?.fewestCommands()).toBeLessThanOrEqual(MOST_COMMANDS);
    },
  );
});
