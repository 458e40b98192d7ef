/** A plan that claims nothing passes the sweep too, so these cases of it also have their right answers. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { describeDiagnosis } from '../../../simulation/engine/answers/recovery/describe.ts';
import { checkPlan } from './plans.ts';
import type { CaseFile } from '../../random-runs/case-file.ts';
import { historyOf } from '../shrunk.ts';

const historyFor = (name: string) =>
  historyOf(JSON.parse(readFileSync(new URL(`../found/${name}.json`, import.meta.url), 'utf8')) as CaseFile)!;

const planFor = (name: string) => {
  const { stages, lost, outlook } = describeDiagnosis(historyFor(name).engine.world).plan;
  return { steps: stages.map(({ text }) => text), lost, outlook };
};

describe('the recovery plan', () => {
  it('given a start that would push out a rival, then it comes last, and nothing is lost', () => {
    expect(planFor('an-early-start-takes-the-place-of-a-rival')).toMatchObject({
      steps: ['Restore A', 'Start VM07'],
      lost: [],
    });
  });

  it('given a repair that would cost a virtual machine, then it waits, and nothing is lost', () => {
    expect(planFor('fewer-repairs-bring-back-more')).toMatchObject({
      steps: ['Start NODE1', 'Restore power to NODE2'],
      lost: [],
    });
  });

  it('given a drive that fails during an update, then the update stops and protection is restored', () => {
    expect(planFor('an-update-will-detach-a-volume').outlook).toContain('Protection will be restored');
  });

  it.each([
    'a-hard-partner-is-about-to-start',
    'a-node-that-is-back-first-has-another-subnet',
    'a-plan-during-a-site-failover',
    'a-plan-that-moves-a-machine-against-a-hard-rule',
    'a-started-controller-takes-the-last-place',
    'an-early-start-takes-the-place-of-a-rival',
    'plan-while-maintenance-saves',
    'two-hard-partners-and-one-has-one-owner',
  ])('given %s, then it brings back as many as healing and starting does', (name) => {
    expect(checkPlan(historyFor(name)).missed).toBe(0);
  });

  it('given a virtual machine that only another placement brings back, then it does not say that no repair helps', () => {
    const { outlook } = planFor('partners-start-where-the-third-cannot');
    expect(outlook).toContain('The plan does not bring back VM08; other starts or moves might.');
    expect(outlook).not.toContain('No repair');
  });

  it('given a warning that turns into a long first copy, then it cannot tell whether that ends', () => {
    expect(planFor('a-reversed-copy-outlasts-the-plan').outlook).toContain(
      'cannot tell whether all warnings',
    );
  });
});
