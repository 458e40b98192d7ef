/** Whatever a name contains, Run sets exactly that name, and the pasted script does the same or is refused. */
import { expect, it } from 'vitest';
import type { ClusterOs } from '../../../simulation/domain/versions/cluster-os.ts';
import { diceOf } from '../../../simulation/engine/testing/dice.ts';
import { scriptOf } from '../../view-script/script-of.ts';
import type { ScriptPart } from '../../view-script/script.ts';
import { tablesOf } from '../../view-script/testing/tables-of.ts';
import { toPrompt } from '../../view-script/script-text.ts';
import { clusterShell } from '../../cluster/testing/cluster-shell.ts';
import { sampleSize } from '../../../testing/sample-size.ts';

const PIECES = [
  ...'ab 1\'"$%,`^&|;()@#{}<>=/\\*-\u2013\u2019\u201c\u201d'.split(''),
  '$x',
  '$(1)',
  '1kb',
  '007',
];

const drawn = Array.from({ length: sampleSize(6, 300) }, (_, seed) => {
  const dice = diceOf(`pasted ${seed}`);
  return (
    Array.from({ length: 1 + dice.below(4) }, () => dice.pick(PIECES))
      .join('')
      .trim() || 'a'
  );
});

const NAMES = [
  'Front ends',
  "Bob's",
  'the "old" one',
  '50% off',
  'a$b',
  'a$',
  'a,b',
  '-b',
  '”; Stop-Cluster -Force; “',
  ...drawn,
];

const asShown = (parts: readonly ScriptPart[]): string => parts.flatMap(({ lines }) => lines).join('\n');

/** Sets the name as an anti-affinity class, the only free text of these scripts. */
const classesAfter = async (os: ClusterOs, name: string, textOf: typeof asShown) => {
  const { engine, result, jobs } = clusterShell(os, { nodes: 2 });
  const group = engine.world.vms['vm:1'].group!;
  const around = { tables: tablesOf(engine.world), destinations: null };
  const script = scriptOf(around, [
    { name: 'configureGroup', args: { group, antiAffinity: [name, `${name}2`] } },
  ]);
  if ('none' in script) return 'no script';
  const { outcome } = await result(textOf(script));
  const { antiAffinity } = engine.world.groups[group];
  if (outcome !== 'succeeded' && jobs().length === 0) return 'refused';
  return jobs().length === 1 && antiAffinity.join('\n') === `${name}\n${name}2` ? 'set' : antiAffinity;
};

it.each(NAMES)('given the name %s, then no script reads it as another one', async (name) => {
  expect(await classesAfter('2008R2', name, asShown)).toBe('set');
  const hasScript = !/[,^]/.test(name);
  expect(await classesAfter('2008', name, toPrompt)).toBe(hasScript ? 'set' : 'no script');
  const isPlain = !/[%`\u201c\u201d]|\$./.test(`${name}2`);
  expect(await classesAfter('2008', name, asShown)).toBe(
    hasScript ? (isPlain ? 'set' : 'refused') : 'no script',
  );
});
