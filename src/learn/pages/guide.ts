/** The lesson guide: the queries and actions that a lesson's panel runs on the open datacenter. */
import { newKey } from '../../console/api-hooks/commands.ts';
import type { LessonId } from '../model/course.ts';
import { LESSONS } from '../model/lessons/all.ts';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import { sceneSpeed } from '../../simulation/domain/film/pace.ts';
import { MINUTE, SECOND } from '../../simulation/domain/units.ts';
import type { LessonGuide } from '../views/lesson/guide.ts';
import { keyInGesture } from '../../simulation/protocol/gesture.ts';
import {
  afterSteps,
  requestedEvidenceIn,
  playHalf,
  playOn2008,
  solutionActionsOf,
  stateOf,
} from '../lesson/progress.ts';
import type { LessonHistory } from '../lesson/run.ts';
import { fileOn, type LessonFile } from '../lesson/versions.ts';
import type { DatacenterStore } from '../../console/store/datacenter-store.ts';
import { fastForward } from '../../console/datacenters/fast-forward.ts';
import { valueOrThrow } from '../../console/datacenters/my-datacenters.ts';
import type { Exercises } from '../../console/datacenters/exercises.ts';
import { lessonDatacenter } from './items.ts';

/** A longer wait is played at 100×, so that none takes more than half a minute. */
const LONG_WAIT_MS = 8 * MINUTE;
/** Even 100× is too slow for a wait of hours or days, so that is fitted into a fixed real time. */
const HOURS = { fromMs: 50 * MINUTE, realMs: 12 * SECOND };

const outline = ({ startsAt, hosts, vms }: Scenario) =>
  [startsAt, ...[...hosts, ...vms].map(({ name }) => name)].join();

export const createGuide = (
  id: LessonId,
  { link, begin }: Exercises,
  store: DatacenterStore,
): LessonGuide => {
  const history = async (): Promise<LessonHistory> => {
    const { scenario, past } = valueOrThrow(await link.ask('saved', { withState: false }));
    return { scenario, actions: past.actions.filter(({ order }) => order === undefined), now: past.at };
  };
  const toPresent = async () => {
    if (store.getState().past) await link.timeline('look', { asOf: 'live' });
  };
  const play = async () => {
    await link.transport({ kind: 'speed', speed: 1 });
    await link.transport({ kind: 'play' });
  };
  const skipTo = async (at: number) => {
    await toPresent();
    valueOrThrow(await link.transport({ kind: 'pause' }));
    const { now } = await history();
    if (at > now) await link.transport({ kind: 'advance', ms: at - now });
    await play();
  };
  return {
    moveTo: async (place) => void valueOrThrow(await link.timeline('exercise', { kind: 'place', place })),
    stateOf: async (step, since) => stateOf(step, await history(), since),
    solve: async (step) => {
      await toPresent();
      const gesture = newKey();
      for (const { name, args } of solutionActionsOf(step, await history())) {
        const reply = await link.send(name, args, keyInGesture(newKey(), gesture));
        if (!('error' in reply)) continue;
        if (reply.error === 'gesture-undone') return;
        throw new Error(reply.message);
      }
    },
    inquire: async (seat, asked) => {
      await toPresent();
      const { at, text } = requestedEvidenceIn(await history(), seat, asked);
      await skipTo(at);
      return text;
    },
    playTo: async (to) => {
      const { at: from, datacenter } = store.getState();
      if (to - from > HOURS.fromMs) {
        await play();
        await link.transport({ kind: 'pace', legs: [{ to, speed: sceneSpeed(to - from, HOURS.realMs) }] });
        return;
      }
      const period = { run: datacenter!.run, from, to, fast: to - from > LONG_WAIT_MS ? 100 : 20 } as const;
      fastForward(store, period, (speed) => void link.transport({ kind: 'speed', speed }));
      await play();
    },
    skipTo,
    startAgain: async (place) => {
      const { scenario, at } = afterSteps(
        LESSONS[id],
        await lessonDatacenter(id),
        Math.max(0, place.step - 1),
      );
      const begun = await begin({
        scenario,
        exercise: { kind: 'lesson', id, place: { ...place, since: at } },
      });
      if (!begun.ok) throw new Error(begun.message);
      await skipTo(at);
    },
    playHalves: async (halves) => {
      const { scenario } = await history();
      return halves.map((half) => playHalf(scenario, half));
    },
    playOn2008: async () =>
      playOn2008(
        await lessonDatacenter(id, (file) => fileOn(file as LessonFile, '2008')),
        LESSONS[id].on2008!,
      ),
    isOutdated: async () => outline((await history()).scenario) !== outline(await lessonDatacenter(id)),
  };
};
