import { describe, expect, it } from 'vitest';
import { MINUTE, SECOND } from '../../../simulation/domain/units.ts';
import { drillRunOf } from '../../drill/play.ts';
import { bundledDrill } from '../../drill/testing/drills.ts';
import { applyFrames, createDatacenterStore } from '../../../console/store/datacenter-store.ts';
import { openExamRoom } from './testing/exam-room.ts';

const drill = bundledDrill('the-other-room-is-silent');
const [NO_POWER, NO_LINK] = [0, 1];

const sit = async (variant: number) => {
  const room = await openExamRoom(drill, variant);
  await room.start();
  await room.wait();
  const hosts = () => {
    const store = createDatacenterStore();
    applyFrames(store, room.window().frames());
    return [...store.getState().tables.hosts.values()];
  };
  return {
    ...room,
    /** Whether HVNODE01 in room A is shown as running. */
    seesRoomA: async () => (await room.wait(), hosts()[0].power.kind === 'on'),
    answers: async () => (await room.shown()).evidence.map(({ answer }) => answer?.text),
  };
};

describe('given a learner in room B, and a silent room A', () => {
  it.each([
    [
      NO_POWER,
      'No answer. Either HVNODE01 has no power, or its controller is out of reach.',
      /^HVNODE01, HVNODE02 and HVNODE03 are without power\. A burst pipe/,
    ],
    [
      NO_LINK,
      'HVNODE01 is on, and Windows is running.',
      /^HVNODE01, HVNODE02 and HVNODE03 are running\. Users there are working with 6 virtual machines\. Workers/,
    ],
  ])(
    'when evidence is requested in variant %i, then each answer comes in its time, also after a reload',
    async (variant, controller, call) => {
      const room = await sit(variant);
      await room.panel({ kind: 'evidence', evidence: 'call' });
      await room.panel({ kind: 'evidence', evidence: 'controller', of: 'HVNODE01' });
      await room.panel({ kind: 'evidence', evidence: 'ping', of: 'HVNODE01' });
      await room.advance(10 * SECOND);
      expect(await room.answers()).toEqual([undefined, undefined, 'No reply from HVNODE01.']);
      await room.reload();
      await room.advance(5 * MINUTE - 10 * SECOND - 1);
      expect(await room.answers()).toEqual([undefined, controller, 'No reply from HVNODE01.']);
      await room.advance(1);
      expect([(await room.answers())[0], await room.seesRoomA()]).toEqual([
        expect.stringMatching(call),
        false,
      ]);
    },
  );

  it.each([
    { evidence: 'ping' },
    { evidence: 'ping', of: 'NOBODY' },
    { evidence: 'controller', of: 'VM-SQL01' },
    { evidence: 'call', of: 'HVNODE01' },
  ] as const)('when %o is requested, then it is refused, and nothing is noted', async (inquiry) => {
    const room = await sit(NO_LINK);
    expect(await room.panel({ kind: 'evidence', ...inquiry })).toMatchObject({
      ok: false,
      field: expect.any(String),
    });
    expect(await room.answers()).toEqual([]);
  });

  it('when the connection is repaired, then room A appears, and a ping under way is answered as things are by then', async () => {
    const room = await sit(NO_LINK);
    await room.panel({ kind: 'repair', repair: 'connection' });
    await room.advance(10 * MINUTE - SECOND);
    await room.panel({ kind: 'evidence', evidence: 'ping', of: 'HVNODE01' });
    expect(await room.seesRoomA()).toBe(false);
    await room.advance(MINUTE);
    expect([await room.seesRoomA(), room.now()]).toEqual([true, drill.takeoverMs + 11 * MINUTE - SECOND]);
    await room.reload();
    expect(await room.shown()).toMatchObject({
      seat: { isCutOff: false },
      repairs: [{ outcome: 'helped' }, { outcome: null }],
      evidence: [{ answer: { responds: true } }],
    });
  });

  it('when a host of the running room is shut down, then that is refused, and never reaches it', async () => {
    const room = await sit(NO_LINK);
    expect(await room.window().order('shutDownHost', { host: 'host:1' })).toMatchObject({
      facts: { state: 'not responding' },
    });
    await room.panel({ kind: 'finish' });
    expect([(await room.shown()).debrief?.attempt.actions, await room.seesRoomA()]).toEqual([[], true]);
  });

  it('when quorum is forced beside the running room, then that shows itself and the drill fails; a second try is cut off again', async () => {
    const room = await sit(NO_LINK);
    await room.advance(MINUTE);
    await room.window().order('forceQuorum', { host: 'host:4' });
    await room.advance(MINUTE);
    expect(await room.seesRoomA()).toBe(true);
    await room.panel({ kind: 'finish' });
    expect((await room.shown()).debrief?.verdict).toMatchObject({
      passed: false,
      mistakes: [{ dangerous: true }],
    });
    await room.panel({ kind: 'retry', at: drill.takeoverMs + SECOND });
    expect(await room.seesRoomA()).toBe(false);
  });

  it('when a host is added, then its reply does not end the silence', () => {
    const run = drillRunOf(drill, NO_LINK);
    const added = { at: drill.takeoverMs, do: 'addHost', name: 'NEW' } as const;
    run.catchUp({ actions: [added], repairs: [] }, drill.takeoverMs + 10 * MINUTE);
    expect([Object.values(run.world.hosts).at(-1), run.isCutOff]).toMatchObject([
      { name: 'NEW', power: { kind: 'on' } },
      true,
    ]);
  });

  it('when the time runs out, then the debrief shows what really happened', async () => {
    const room = await sit(NO_LINK);
    await room.advance(drill.scenario.untilMs);
    expect([(await room.shown()).phase, await room.seesRoomA()]).toEqual(['debrief', true]);
  });
});
