/** A plan that claims nothing passes the sweep too, so these cases of it also have their right answers. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { toldDiagnosis } from '../../engine/answers/recovery/told.ts';
import type { CaseFile } from '../case-file.ts';
import { historyOf } from './shrunk.ts';

const planFor = (name: string) => {
  const file = JSON.parse(readFileSync(new URL(`./found/${name}.json`, import.meta.url), 'utf8')) as CaseFile;
  const { stages, lost, outlook } = toldDiagnosis(historyOf(file)!.engine.world).plan;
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

  it('given an update that will cost a virtual machine anyway, then it cannot tell which warnings remain', () => {
    expect(planFor('an-update-will-detach-a-volume').outlook).toContain('cannot tell which will remain.');
  });
});
