/** A drastic action needs evidence, and every debrief names the step that failed the drill. */
import { describe, expect, it } from 'vitest';
import { ESSENTIALS, type Drill, type DrillMove } from '../../simulation/domain/exercise/drill.ts';
import { MINUTE, SECOND } from '../../simulation/domain/units.ts';
import { changed } from '../../simulation/scenario/testing/small-file.ts';
import { explainedVerdict } from './costliest.ts';
import { playMoves } from './play.ts';
import { bundledDrill, drillFrom, drillJson } from './testing/drills.ts';

const debriefOf = (drill: Drill, variant: number, moves: DrillMove[]) =>
  explainedVerdict(drill, playMoves(drill, variant, moves, drill.variants[variant].answers));

describe('given a database that users cannot reach', () => {
  const [id, vm, at] = ['sql-is-unreachable', 'VM-SQL01', 3 * MINUTE + 5 * SECOND];
  const drill = bundledDrill(id);
  const reset: DrillMove = { at, do: 'resetVm', vm };
  const [HANGS, STOPPED] = [0, 1];

  it.each([HANGS, STOPPED])(
    'when it is reset without evidence in variant %i, then that step fails the drill',
    (variant) => {
      const { score, missed, costliest } = debriefOf(drill, variant, [reset]);
      expect([score, missed!.map(({ text }) => text)]).toEqual([60, [ESSENTIALS.evidence]]);
      expect(costliest).toMatchObject({ at, retryAt: at - SECOND, failed: true });
      expect(costliest!.text).toMatch(
        /^At 09:01:05, you chose "Reset[^"]*VM-SQL01"\. This failed the drill\./,
      );
    },
  );

  it.each<[string, DrillMove[]]>([
    [
      'turned off and started',
      [
        { at, do: 'turnOffVm', vm },
        { at: at + 5 * SECOND, do: 'startVm', vm },
      ],
    ],
    [
      'reset after a ping of another machine',
      [
        { at, evidence: 'ping', of: 'VM-WEB01' },
        { ...reset, at: at + MINUTE },
      ],
    ],
    [
      'reset before the answer to its ping',
      [
        { at, evidence: 'ping', of: vm },
        { ...reset, at: at + 9 * SECOND },
      ],
    ],
  ])('when it is %s, then that is a guess, too', (_, moves) => {
    expect(debriefOf(drill, STOPPED, moves).missed).toMatchObject([{ text: ESSENTIALS.evidence }]);
  });

  it('when it is reset as soon as its ping has failed, then that earns all points', () => {
    const moves: DrillMove[] = [
      { at, evidence: 'ping', of: vm },
      { ...reset, at: at + 10 * SECOND },
    ];
    expect(debriefOf(drill, HANGS, moves).score).toBe(100);
  });

  it('when the solution needs no evidence, then the learner needs none', () => {
    const plain = drillFrom(
      changed(drillJson(id), ['variants[0].solution', [{ at: '5m', do: 'resetVm', vm }]]),
    );
    expect(debriefOf(plain, HANGS, [reset]).score).toBe(100);
  });

  it('when the repair is late and a node is left paused, then the pause is named, and not the delay', () => {
    const { costliest } = debriefOf(drill, STOPPED, [
      { at, do: 'pauseNode', host: 'HVNODE03' },
      { at: 6 * MINUTE, repair: `application:${vm}` },
    ]);
    expect(costliest!.text).toBe(
      'At 09:01:05, you chose "Pause node: HVNODE03". This failed the drill. HVNODE03 was left paused.',
    );
  });

  it('when two useless repairs cost the pass, then one of them is named', () => {
    const { score, costliest } = debriefOf(drill, STOPPED, [
      { at, repair: 'network:HVNODE01' },
      { at, repair: 'network:HVNODE03' },
      { at: 6 * MINUTE, repair: `application:${vm}` },
    ]);
    expect(score).toBe(60);
    expect(costliest!.text).toMatch(
      /you requested "Create the virtual network on HVNODE0[13]"\. This failed/,
    );
  });
});

it('given an author who has not foreseen it, when quorum is forced without evidence, then the drill fails all the same', () => {
  const drill = drillFrom(changed(drillJson('the-other-room-is-silent'), ['mistakes', []]));
  const moves = drill.variants[0].solution.map((move) =>
    'evidence' in move ? { ...move, at: 30 * MINUTE } : move,
  );
  expect(debriefOf(drill, 0, moves).missed).toContainEqual({
    text: ESSENTIALS.evidence,
    reason: 'Quorum was forced before anything had shown whether the other hosts were still running.',
  });
});

it('given a late resume and a checkpoint that is left, then the missing step is named, and not the delay', () => {
  const drill = bundledDrill('the-file-server-is-paused');
  const moves = drill.variants[0].solution
    .filter((move) => !('do' in move && move.do === 'deleteCheckpoint'))
    .map((move) => ({ ...move, at: move.at + 20 * SECOND }));
  const { text } = debriefOf(drill, 0, moves).costliest!;
  expect(text).toMatch(/left out "[^"]*checkpoint[^"]*"\. This failed the drill\./);
  expect(text).not.toContain('too late');
});

it('given a node of a version that drains, then the debrief names the step as its menu does', () => {
  const drill = bundledDrill('patch-four-servers');
  expect(debriefOf(drill, 0, drill.variants[0].solution).steps[0].text).toBe('Drain roles: HVNODE02');
});
