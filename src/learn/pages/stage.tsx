/** The stage of Present, whose stories are sorted by the topics of Learn, and count as progress there. */
import { useCallback, useRef } from 'react';
import type { DialogTools } from '../../console/routing/slots.ts';
import { Present, type PresentProps } from '../../present/present.tsx';
import { STORIES } from '../../present/story/catalog.ts';
import { TOPICS } from '../model/topics.ts';
import { recordWatched } from '../views/progress-store.ts';
import type { LearnDialog } from './learn-dialog.ts';

const stories = TOPICS.flatMap(({ title: topic, story = [] }) =>
  story.map((id) => ({ ...STORIES.find((one) => one.id === id)!, topic })),
);

export function StageWithTopics({
  onOpen,
  ...props
}: PresentProps & Pick<DialogTools<LearnDialog>, 'onOpen'>) {
  const watched = useRef<string>(undefined);
  const onWatched = useCallback((id: string) => {
    watched.current = id;
    recordWatched('story', id);
  }, []);
  return (
    <Present
      {...props}
      stories={stories}
      onWatched={onWatched}
      onLearn={() => onOpen({ kind: 'learn', watched: watched.current })}
    />
  );
}
