import { describe, expect, it } from 'vitest';
import type { HostId } from '../../../../simulation/domain/ids.ts';
import { targetChoicesOf, targetObstacleOf, vmsNeedingAction, type TargetAnswer } from './choices.ts';

const A: HostId = 'host:1';
const B: HostId = 'host:2';
const C: HostId = 'host:3';
const vms = [
  { id: 'vm:1' as const, ramMB: 2_048 },
  { id: 'vm:2' as const, ramMB: 4_096 },
];
const notLive = { refusal: null, predicted: null, busy: null };
const acceptingTarget = (host: HostId, saveMs: number): TargetAnswer => ({
  host,
  refusal: null,
  predicted: { saveMs, ownerMs: 1_000, restoreMs: 2_000 },
  along: [],
  rivals: [],
  processorsFit: true,
  live: notLive,
});
const there = (host: HostId): TargetAnswer => ({
  host,
  refusal: { ok: false, because: 'already-there', field: 'to', facts: { vm: 'VM01', host: 'NODE1' } },
  predicted: null,
  along: [],
  rivals: [],
  processorsFit: true,
  live: notLive,
});
const plenty = () => 30_000;

describe('targets of several machines', () => {
  const choices = targetChoicesOf(
    vms,
    [
      [there(A), acceptingTarget(B, 5_000)],
      [acceptingTarget(A, 9_000), acceptingTarget(B, 7_000)],
    ],
    plenty,
  );

  it('given a node that one of them is on, then that one stays and the reason is shown', () => {
    expect(choices[0]).toMatchObject({
      host: A,
      able: [{ vm: 'vm:2' }],
      refused: [{ vm: 'vm:1', why: 'VM01 is already on NODE1.' }],
    });
  });

  it('given one that shares a LUN with another, then both move in one action, and memory is needed for both', () => {
    const along = [{ vm: 'vm:2' as const, awayMs: 9_000 }];
    const back = [{ vm: 'vm:1' as const, awayMs: 8_000 }];
    const [alone] = targetChoicesOf(vms.slice(0, 1), [[{ ...acceptingTarget(B, 1), along }]], plenty, vms);
    expect(alone).toMatchObject({ along, neededMB: 2_048 + 32 + 8 + 4_096 + 32 + 24 });
    const [both] = targetChoicesOf(
      vms,
      [[{ ...acceptingTarget(B, 1), along }], [{ ...acceptingTarget(B, 1), along: back }]],
      plenty,
    );
    expect(both.along).toEqual([]);
    expect(vmsNeedingAction(both)).toEqual(['vm:1']);
  });

  it('given a node with something that it is to be kept apart from, then that is shown', () => {
    const met = { ...acceptingTarget(B, 1_000), rivals: ['group:7' as const] };
    const meeting = targetChoicesOf(vms.slice(0, 1), [[met, acceptingTarget(C, 9_000)]], plenty);
    expect(meeting[0]).toMatchObject({ host: B, rivals: ['group:7'] });
  });

  it('given machines of different clusters, then a node of the one is refused to the other', () => {
    const apart = targetChoicesOf(vms, [[acceptingTarget(A, 1)], [acceptingTarget(C, 1)]], plenty);
    expect(apart.map(({ refused }) => refused)).toEqual([
      [{ vm: 'vm:2', why: 'This host is not in the cluster of the virtual machine.' }],
      [{ vm: 'vm:1', why: 'This host is not in the cluster of the virtual machine.' }],
    ]);
  });
});

it('given an answer for a live migration, then its own times count', () => {
  const predicted = { saveMs: 20_000, ownerMs: 1_000, restoreMs: 1_000 };
  const [live] = targetChoicesOf(
    vms.slice(0, 1),
    [[{ ...there(A), live: { ...notLive, predicted } }]],
    plenty,
    vms,
    'live',
  );
  expect(live).toMatchObject({ able: [{ vm: 'vm:1', predicted }], along: [] });
});

it.each<[string, TargetAnswer[], string | null]>([
  ['it can still be used', [acceptingTarget(A, 1), acceptingTarget(B, 1)], null],
  ['it refuses now', [there(A), acceptingTarget(B, 1)], 'VM01 is already on NODE1. Choose another node.'],
  ['it refuses now and so do the others', [there(A), there(B)], 'VM01 is already on NODE1.'],
  [
    'it was evicted',
    [acceptingTarget(B, 1)],
    'NODE1 is not a node of the same cluster. Choose another node.',
  ],
])('given a node was chosen and %s, then the button says so', (_, targets, expected) => {
  const choices = targetChoicesOf(vms.slice(0, 1), [targets], plenty);
  expect(targetObstacleOf(choices, { id: A, name: 'NODE1' })).toBe(expected);
});
