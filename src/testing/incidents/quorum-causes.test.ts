/** What an incident says of a lost quorum. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { votesIn } from '../../simulation/domain/diagnosis.ts';
import { runToCompletion } from '../../lib/slices.ts';
import { diagnose } from '../../simulation/engine/answers/diagnosis/diagnose.ts';
import { currentIncident } from '../../simulation/engine/answers/incident-list.ts';
import { describeDiagnosis } from '../../simulation/engine/answers/recovery/describe.ts';
import { historyOf } from '../sweep/shrunk.ts';
import type { CaseFile } from '../random-runs/case-file.ts';

const worldOf = (name: string, edit = (text: string) => text) => {
  const text = readFileSync(new URL(`../../../scenarios/${name}/case.json`, import.meta.url), 'utf8');
  return historyOf(JSON.parse(edit(text)) as CaseFile)!.engine.world;
};

const causeIn = (...given: Parameters<typeof worldOf>): string =>
  runToCompletion(currentIncident(worldOf(...given)))!.cause;

it('given a witness behind a failed network, when a node is lost, then that loss is the root', () => {
  expect(causeIn('the-witness-needs-a-network')).toMatch(/^NODE1 lost power\. The cluster then lost quorum/);
});

it('given that all nodes are separated, then a restart is called possible only where the machines kept their memory', () => {
  const DOUBT = 'A real cluster may restart its virtual machines';
  expect(causeIn('all-nodes-are-separated')).toContain(DOUBT);
  const on2012 = (text: string) => text.replace(/"os": "\d+"/, '"os": "2012R2"');
  expect(causeIn('all-nodes-are-separated', on2012)).toMatch(/votes that it needed$/);
});

it('given one of two nodes and no domain controller, then the share has no vote, and that is the reason', () => {
  const world = worldOf('an-open-share-ends-with-the-power');
  expect(votesIn(diagnose(world).clusters[0])).toBe(1);
  expect(describeDiagnosis(world).problems[0].text).toContain(
    'cannot get the vote of its file share witness because no domain controller responds',
  );
});
