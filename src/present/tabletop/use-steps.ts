/** The step that the stage shows. While the room talks, the steps after all its answers are prepared. */
import { useEffect, useState } from 'react';
import { idle } from '../../console/ui/loading/idle.ts';
import { cachedIn } from '../../lib/cached-in.ts';
import { messageOf } from '../../lib/message-of.ts';
import { Talk } from '../views/talk.ts';
import type { TabletopJob, TabletopStep } from './model/tabletop.ts';
import { askTabletop } from './worker/client.ts';

type Prepared = { step: TabletopStep; talk: Talk };

const keyOf = ({ key, answers, durations }: TabletopJob): string => JSON.stringify([key, answers, durations]);

/** A talk has an engine of its own, so only those of the last few steps are kept. */
const MAX_KEPT = 8;

const keepLast = <T>(all: Map<string, T>, key: string, make: () => T): T => {
  const value = cachedIn(all, key, make);
  if (all.size > MAX_KEPT) all.delete(all.keys().next().value!);
  return value;
};

const createPreparer = () => {
  const steps = new Map<string, Promise<Prepared>>();
  const talks = new Map<string, Talk>();
  const prepare = async (job: TabletopJob, turn: () => unknown): Promise<Prepared> => {
    const [step, runs] = await Promise.all([askTabletop('step', [job]), import('../story/seekable-run.ts')]);
    if ('obstacle' in step) throw new Error(step.obstacle);
    await turn();
    // Without marks, the time passes evenly.
    const make = () => new Talk(step.story, (scenario, money) => runs.createSeekableRun(scenario, money, []));
    return { step, talk: keepLast(talks, job.key + step.storyKey, make) };
  };
  return (job: TabletopJob, turn: () => unknown = () => {}) =>
    keepLast(steps, keyOf(job), () => prepare(job, turn));
};

/** `isWaiting`: the step shown is not yet that of `job`. With `isHeld`, a new exercise stays before its disaster. */
export const useSteps = (job: TabletopJob | null, isHeld: boolean) => {
  const [prepare] = useState(createPreparer);
  const [shown, setShown] = useState<(Prepared & { job: TabletopJob; isHeld: boolean }) | null>(null);
  const [failed, setFailed] = useState<{ key: string; problem: string } | null>(null);
  const key = job && keyOf(job);
  useEffect(() => {
    if (!job || (shown && keyOf(shown.job) === key && shown.isHeld === isHeld)) return;
    let isWanted = true;
    const show = ({ step, talk }: Prepared) => {
      const isOnward =
        shown?.job.key === job.key && (shown.isHeld || step.past.length > shown.step.past.length);
      if (isHeld) talk.showAt(0, 0);
      else if (isOnward) talk.play(0);
      else talk.showAt(0);
      setShown({ step, talk, job, isHeld });
    };
    prepare(job).then(
      (prepared) => isWanted && show(prepared),
      (error: unknown) => isWanted && setFailed({ key: key!, problem: messageOf(error) }),
    );
    return () => void (isWanted = false);
  }, [job, key, isHeld, shown, prepare]);

  useEffect(() => {
    const question = shown?.step.question;
    if (!question) return;
    const { job: last, talk } = shown;
    const ended = Promise.withResolvers<void>();
    const stopped = ({ isPlaying }: { isPlaying: boolean }) => !isPlaying && ended.resolve();
    const stop = talk.position.subscribe(stopped);
    stopped(talk.position.getState());
    // Building a talk blocks the page, so it waits until the picture stands still. A step that fails says so when it is chosen.
    for (const { id } of question.answers)
      prepare({ ...last, answers: { ...last.answers, [question.id]: id } }, () =>
        ended.promise.then(idle),
      ).catch(() => {});
    return () => {
      stop();
      ended.resolve();
    };
  }, [shown, prepare]);

  const isOwn = shown !== null && shown.job.key === job?.key;
  return {
    shown: isOwn ? shown : null,
    isWaiting: isOwn && keyOf(shown.job) !== key,
    problem: failed?.key === key ? failed.problem : null,
  };
};
