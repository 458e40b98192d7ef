import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { runLab } from './testing/outside.ts';

const page = readFileSync(new URL('../../docs/drill-files.md', import.meta.url), 'utf8');
const block = (language: string): string => page.split(`\`\`\`${language}\n`)[1].split('\n```')[0];
const play = (...options: string[]) =>
  runLab(['drill', 'mine.json', ...options], { 'mine.json': block('json') });

describe('given the drill in the manual', () => {
  it('when it is played, then it prints what the manual shows', () => {
    expect(play()).toMatchObject({ code: 0, out: block('text').split('\n') });
  });

  it('when it is played as ndjson with another seed, then each line is a verdict', () => {
    expect(play('--format', 'ndjson', '--seed', '7').out.map((line) => JSON.parse(line))).toMatchObject([
      { played: 'solution', variant: 0, score: 100 },
      { played: 'nothing', variant: 0, score: 0 },
      { played: 'careless', score: 10 },
      { played: 'careless', score: 40 },
      { played: 'mistake', passed: false, mistakes: [{ title: 'The guest was reset' }] },
    ]);
  });

  it.each([
    ['repairs[3].takes=10m', 1, 'mine.json: variants[0].solution: The solution scores 70.'],
    ['variants[0].expect=[{"vm":"SQL01","on":"NODE2"}]', 1, 'SQL01: on is NODE1, expected NODE2'],
    ['mistakes[0].example.moves=[]', 1, 'mistakes[0].example: The example gets no feedback.'],
    ['checks[0].points=10', 2, 'mine.json: checks: The points of checks and questions add up to 60.'],
    ['variants[0].hidden=[]', 1, 'mine.json: variants[0]: Doing nothing scores 100'],
  ])('when it has %s, then it ends with %i', (setting, exitCode, says) => {
    const { code, err } = play('--set', setting);
    expect([code, err.join()]).toEqual([exitCode, expect.stringContaining(says)]);
  });

  it.each([
    [['drill', 'mine.json', '--until', '1m'], '{}', 'Remove --until'],
    [['drill', 'mine.json'], '{"format":"failover-lab/1"}', 'The file is not a drill.'],
    [['drill', 'mine.json'], '{"checks":', 'mine.json: '],
    [['drill', 'other.json'], '{}', 'other.json cannot be read'],
  ])('when %j is given %s, then it ends with 2 and prints no score', (args, content, says) => {
    const { code, out, err } = runLab(args, { 'mine.json': content });
    expect([code, out, err[0]]).toEqual([2, [], expect.stringContaining(says)]);
  });
});
