/** Connects the panel of the open lesson to the console, so that it can track the learner's location and navigate. */
import { use, useMemo } from 'react';
import type { AnyId } from '../../simulation/domain/ids.ts';
import { COURSE, type LessonId } from '../model/course.ts';
import type { OpenLesson } from '../../simulation/domain/exercise/exercise.ts';
import type { ConsoleLocation } from '../model/lesson.ts';
import { isValidationTab } from '../../simulation/domain/validation/tab.ts';
import { LessonPanel } from '../views/lesson/lesson-panel.tsx';
import { LearnPanel } from '../views/panel.tsx';
import { useConnect, useConnection } from '../../console/store/window/connection.ts';
import { drawer } from '../../console/store/window/drawer.ts';
import { useDatacenter, useNameOf, useStore } from '../../console/store/hooks.tsx';
import { VALIDATION } from '../../console/routing/routing.ts';
import { OpenItemFollower } from './agenda/learner.tsx';
import { createGuide } from './guide.ts';
import { useNextStep } from './next-step.ts';
import type { SideProps } from './side.tsx';

type LessonSideProps = SideProps & { onLeave: () => void };

export function LessonSide(props: LessonSideProps) {
  const lesson = useDatacenter(({ exercise }) => (exercise?.kind === 'lesson' ? exercise : null));
  const run = useDatacenter(({ datacenter }) => datacenter?.run);
  const known = COURSE.find(({ id }) => id === lesson?.id);
  if (lesson && known)
    return (
      <>
        <Known key={run} {...props} id={known.id} at={lesson.place} />
        <OpenItemFollower onLearn={() => props.onOpen({ kind: 'learn' })} />
      </>
    );
  return (
    <LearnPanel kicker="Lesson" title="Unknown lesson" leaveLabel="Leave the lesson" onLeave={props.onLeave}>
      <p>This version of Failover Lab does not have this lesson. Leave it to return to your datacenter.</p>
    </LearnPanel>
  );
}

function Known(props: LessonSideProps & { id: LessonId; at: OpenLesson['place'] }) {
  const { id, at, route, go, files, onOpen, onLeave } = props;
  const { exercises } = use(files());
  const next = useNextStep(onOpen, id);
  const store = useStore();
  const guide = useMemo(() => createGuide(id, exercises, store), [id, exercises, store]);
  const idOf = (object?: string) => {
    const { vms, hosts, clusters, luns, stores } = store.getState().tables;
    const all = [vms, hosts, clusters, luns, stores].flatMap((table) => [...table.values()]);
    return all.find(({ name }) => name === object)?.id ?? null;
  };
  const connect = useConnect();
  const connected = useConnection()?.vm;
  const show = ({ view, object, tab, query, connects }: ConsoleLocation) => {
    const vm = connects && [...store.getState().tables.vms.values()].find(({ name }) => name === object);
    if (vm && vm.id !== connected) connect(vm.id);
    if (view === 'prompt') return drawer.setState({ isOpen: true });
    if (view === 'validation') return go(VALIDATION);
    go({ view, selected: idOf(object), tab: tab ?? null, query: query ?? '', within: null });
  };
  const view = route.view === 'hosts' && isValidationTab(route.tab) ? 'validation' : route.view;
  const nameOf = useNameOf();
  const shows = (spot: ConsoleLocation) =>
    spot.view === view &&
    (!spot.object || (route.selected !== null && nameOf(route.selected as AnyId) === spot.object)) &&
    (!spot.tab || spot.tab === route.tab) &&
    route.query.toLowerCase().includes(spot.query?.toLowerCase() ?? '');
  return (
    <LessonPanel
      id={id}
      place={at}
      guide={guide}
      view={view}
      shows={shows}
      onShow={show}
      next={next}
      onLeave={onLeave}
    />
  );
}
