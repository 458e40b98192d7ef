/** Connects the panel of the quorum practice to the code that plays a case and starts the next. */
import { useQuery } from '@tanstack/react-query';
import { use, useEffect, useEffectEvent, useMemo } from 'react';
import { levelAfter, PRACTICE_ID, type CaseKey, type GeneratedCase } from '../model/practice.ts';
import type { Leg } from '../../simulation/domain/replay/leg.ts';
import { SECOND } from '../../simulation/domain/units.ts';
import { PracticePanel } from '../views/practice/practice-panel.tsx';
import { timeOfStep } from '../practice/case-file.ts';
import { drawCase } from '../practice/draw-case.ts';
import { useDatacenter, useStore } from '../../console/store/hooks.tsx';
import { useNotify } from '../../console/ui/layout/notices.tsx';
import { valueOrThrow } from '../../console/datacenters/my-datacenters.ts';
import { nextTurn } from './items.ts';
import { useNextStep } from './next-step.ts';
import { caseToBegin } from './practice-case.ts';
import type { SideProps } from './side.tsx';

/** By this time the cluster has missed its heartbeats and counted its votes. The rest of a step is only waiting. */
const DECIDING_MS = 30 * SECOND;

const legsOf = ({ steps }: GeneratedCase): Leg[] =>
  steps.flatMap((_, step): Leg[] => [
    { to: timeOfStep(step) + DECIDING_MS, speed: 5, leastMs: 0 },
    { to: timeOfStep(step + 1) - 1, speed: 100, leastMs: 0 },
  ]);

export function PracticeSide(props: SideProps & CaseKey & { onLeave: () => void }) {
  const { level, number, go, files, onOpen, onLeave } = props;
  const next = useNextStep(onOpen);
  const { link, begin } = use(files()).exercises;
  const [store, notify] = [useStore(), useNotify()];
  const drawn = useMemo(() => drawCase({ level, number }), [level, number]);
  const end = timeOfStep(drawn.steps.length) - 1;
  const guess = useDatacenter(({ exercise }) => (exercise?.kind === 'lesson' ? exercise.place.guess : null));
  const run = useDatacenter(({ datacenter }) => datacenter?.run);
  const until = useDatacenter(({ at }) => (at >= end ? Infinity : at - (at % SECOND)));
  const { data: hasActed = false } = useQuery({
    queryKey: [PRACTICE_ID, run, until === Infinity],
    queryFn: async () =>
      valueOrThrow(await link.ask('saved', { withState: false })).past.actions.some(
        ({ order }) => order === undefined,
      ),
  });
  // Shows Hosts until the learner has guessed, because the Overview would reveal how many nodes the cluster can lose.
  const show = useEffectEvent(() =>
    go({ view: guess === null ? 'hosts' : 'overview', selected: null, tab: null, query: '', within: null }),
  );
  useEffect(() => show(), [run]);

  const attempt = (work: () => Promise<unknown>) =>
    void work().catch(({ message }: Error) =>
      notify({ kind: 'error', title: 'The practice cannot continue', text: message }),
    );
  const open = async (...args: Parameters<typeof caseToBegin>) => {
    const begun = await begin(caseToBegin(...args), false);
    if (!begun.ok) throw new Error(begun.message);
  };
  const play = async (answer: number) => {
    await open({ level, number }, answer, drawn);
    valueOrThrow(await link.transport({ kind: 'play', legs: legsOf(drawn) }));
  };
  const skip = async () => {
    if (store.getState().past) await link.timeline('look', { asOf: 'live' });
    valueOrThrow(await link.transport({ kind: 'pause' }));
    const { at } = valueOrThrow(await link.ask('saved', { withState: false })).past;
    if (at < end) valueOrThrow(await link.transport({ kind: 'advance', ms: end - at }));
  };
  return (
    <PracticePanel
      {...{ level, drawn, guess, until, hasActed, next, onLeave }}
      onGuess={(answer) => attempt(() => play(answer))}
      onSkip={() => attempt(skip)}
      onNext={(wasRight) =>
        attempt(() => open({ level: levelAfter(level, wasRight), number: nextTurn(PRACTICE_ID) }, null))
      }
    />
  );
}
