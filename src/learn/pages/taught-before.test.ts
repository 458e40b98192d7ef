/** A drill tests only what the path has taught before it. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import type { LessonId } from '../model/course.ts';
import type { LearnItem } from '../model/item.ts';
import { LESSONS } from '../model/lessons/all.ts';
import { pathThrough } from '../views/topics/path.ts';
import { ITEMS } from './catalog.ts';

/** What an administrator of a single Hyper-V host already knows. */
const KNOWN = ['startVm', 'shutDownVm', 'turnOffVm', 'resetVm', 'saveVm', 'configureVm', 'ping'];

/** The words with which a lesson explains an action, a fault or a kind of evidence that no earlier step plays. */
const EXPLAINED: Record<string, string> = {
  startMaintenanceMode: '*Start maintenance mode*',
  configureGroup: '*Failover and failback settings*',
  failOverApplication: '*Fail over application*',
  turnOffReplica: 'Turn it off, mark it as the replica',
  markAsReplica: 'mark it as the replica',
  reverseVmReplication: 'reverse replication',
  resyncVmReplication: '*resynchronization*',
  controllerFailover: 'two *controllers* of an array',
  blueScreen: '*1001*',
  guestHang: '*A guest hangs.*',
  lunFill: 'a volume is nearly full',
  virtualNetworkMissing: 'loses its virtual network',
  hostSlow: 'A host or the array is slow',
  arraySlow: 'A host or the array is slow',
  siteLinkLoss: 'a dead room from a dead link',
};

const json = (path: string) => JSON.parse(readFileSync(`public/${path}.json`, 'utf8'));

/** Lists the actions, faults and kinds of evidence anywhere in a part of a file. */
const subjectsIn = (part: unknown): string[] =>
  Array.from(JSON.stringify(part).matchAll(/"(?:do|fault|evidence)":"(\w+)"/g), ([, name]) => name);

const taughtBy = ({ kind, id }: LearnItem): string[] => {
  if (kind === 'story') return subjectsIn(json(`stories/${id}/story`));
  if (kind !== 'lesson') return [];
  const { steps, why } = LESSONS[id as LessonId];
  const explained = Object.keys(EXPLAINED).filter((subject) => why.includes(EXPLAINED[subject]));
  return [...subjectsIn(steps), ...explained];
};

/** The hidden faults that the learner must recognize, and the steps of the solutions. */
const testedBy = ({ id }: LearnItem): string[] => {
  const variants: { hidden?: { fault?: string }[]; solution: unknown }[] = json(`drills/${id}`).variants;
  return variants.flatMap(({ hidden = [], solution }) => [
    ...hidden.flatMap(({ fault }) => fault ?? []),
    ...subjectsIn(solution),
  ]);
};

const path = pathThrough(ITEMS);

it('given a drill of the path, then an earlier lesson or story has taught its faults and its solution', () => {
  const taught = new Set(KNOWN);
  const untaught = path.flatMap((item) => {
    for (const subject of taughtBy(item)) taught.add(subject);
    const lacking = item.kind === 'drill' ? testedBy(item).filter((subject) => !taught.has(subject)) : [];
    return [...new Set(lacking)].map((subject) => `${item.id}: ${subject}`);
  });
  expect(untaught).toEqual([]);
});

it('given the first drill, then the first lesson alone prepares for it', () => {
  const drill = path.find(({ kind }) => kind === 'drill')!;
  expect(testedBy(drill)).toContain('nodePowerLoss');
  expect(taughtBy(path[0])).toEqual(expect.arrayContaining(testedBy(drill)));
});
