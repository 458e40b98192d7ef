import { describe, expect, it } from 'vitest';
import type { Drill, DrillMove } from '../../../simulation/domain/exercise/drill.ts';
import type { RunbookStrike } from '../../../simulation/domain/failures/strike.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { HOUR } from '../../../simulation/domain/units.ts';
import { CLINIC, CLINIC_WITH_PROVIDER } from '../../../testing/disaster-drills/clinics.ts';
import { drillRunOf, playMoves } from '../play.ts';
import { reviewOf } from '../review.ts';
import { drillFrom } from '../testing/drills.ts';
import { disasterFile } from './disaster.ts';
import { waitIn } from './wait.ts';

const drillOf = (setup: Scenario, strike: RunbookStrike): Drill => {
  const made = disasterFile(setup, strike);
  return drillFrom(made.ok && made.file);
};

describe("given the clinic's destroyed array", () => {
  const drill = drillOf(CLINIC, { failure: 'array', subject: CLINIC.arrays[0].name });
  const [{ solution, steps }] = drill.variants;
  const reviewWith = (store: string) => {
    const moves = solution.map((it): DrillMove => ('vms' in it ? ({ ...it, store } as DrillMove) : it));
    return reviewOf(drill, playMoves(drill, 0, moves, []));
  };

  it('then the runbook names the store', () => {
    expect(steps.join('\n')).toMatch(/Restore DC1, then SQL, then APP, .*, from NAS\./);
  });

  it('when all comes from the tapes, then the debrief names both stores, and the work that this loses', () => {
    const { review } = reviewWith('Tapes');
    expect(review.lead.text).toMatch(/^You restored \w+ from Tapes instead of NAS\.$/);
    expect(review.flags).toMatchObject([{ note: expect.stringMatching(/^Records loses .* more work$/) }]);
  });
});

describe('given a fire at the clinic, and a provider that runs its machines', () => {
  const drill = drillOf(CLINIC_WITH_PROVIDER, { failure: 'site', subject: CLINIC.sites?.[0].name ?? null });
  const [{ solution, steps }] = drill.variants;

  it('then the runbook says that the firewall needs no step', () => {
    expect(steps.at(-1)).toMatch(/^Meanwhile: Firewall is replaced within 36\sh, without/);
  });

  it('when the machines run, then Skip stops at the firewall, and not at the new hardware', () => {
    const run = drillRunOf(drill, 0);
    run.catchUp({ actions: solution.filter((it) => 'do' in it), repairs: [] }, 20 * HOUR);
    expect(waitIn(drill, run)).toEqual({ to: drill.disaster!.at + 36 * HOUR, awaited: 'equipment' });
  });
});
