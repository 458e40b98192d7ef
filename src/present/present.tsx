/** The presentation, with the stories that it can show. */
import { use, useEffect, useEffectEvent, useState } from 'react';
import { failureOr } from '../lib/browser/disk-space.ts';
import { isStoryAddress } from '../console/routing/routing.ts';
import { useClient } from '../console/api-hooks/client.tsx';
import type { Scenario } from '../simulation/domain/scenario.ts';
import { Presentation } from './views/presentation.tsx';
import type { PresentationProps } from './views/use-presentation.ts';
import type { StoryLibrary } from './views/use-story.ts';
import { LEADING_STORIES, STORIES, STORY_ALIASES } from './story/catalog.ts';
import { useStore } from '../console/store/hooks.tsx';
import { lazyComponent } from '../console/ui/loading/lazy.tsx';
import type { LazyFiles } from '../console/datacenters/lazy-files.ts';
import { isFromLearn } from './story-address.ts';
import { hasCarried, readCarried } from '../console/sharing/carried.ts';
import { withSharedStory } from './shared-story.ts';
import { call } from '../api/client/call.ts';
import { askRisks } from '../plan/risks/worker/client.ts';
import type { RisksJob } from '../plan/risks/model/analysis.ts';
import type { RiskQuery } from './views/requests.ts';
import { idle } from '../console/ui/loading/idle.ts';
import type { TabletopSource } from './tabletop/use-session.ts';
import { useTabletop } from './tabletop/use-tabletop.tsx';
import { savesData } from '../simulation/worker/client/saves-data.ts';

/** Loaded on demand because it includes the engine, which the stage does not need for the open datacenter. */
const storyFiles = () => import('./story-files.ts');

const FiguresDialog = lazyComponent(
  async () => (await import('../plan/bill/views/figures-dialog.tsx')).StoryFiguresDialog,
);

const open: StoryLibrary['open'] = async (source, watch) => (await storyFiles()).loadStory(source, watch);

/** The longest that an audience should wait for the search for the worst failure. */
const TIMEOUT_MS = 5_000;

const useWorstParts = (): NonNullable<StoryLibrary['worstParts']> => {
  const { apiFetch, view } = useClient();
  const find = async (asked: RiskQuery, signal: AbortSignal) => {
    const saved = await call(apiFetch, 'savedDatacenter', { query: { state: 'with' }, view });
    // The contract describes a saved datacenter only as an object.
    return askRisks('worstPartsOf', [{ ...asked, saved: saved as RisksJob['saved'] }], { signal });
  };
  return (asked) =>
    new Promise((resolve) => {
      const signal = AbortSignal.timeout(TIMEOUT_MS);
      signal.addEventListener('abort', () => resolve([]));
      find(asked, signal).then(resolve, () => resolve([]));
    });
};

const NOT_SAVED =
  'This browser cannot store the open datacenter, so it was not replaced. Choose Play freely instead.';

const ALL_STORIES = STORIES.map((story) => ({ ...story, topic: 'Stories' }));

export type PresentProps = Omit<PresentationProps, 'library' | 'lead'> &
  Partial<Pick<StoryLibrary, 'stories' | 'onWatched'>> & {
    files: LazyFiles;
    /** Starts with this tabletop exercise. */
    tabletop?: TabletopSource;
    /** Called at the end of a story that Learn started. */
    onLearn?: () => void;
  };

export function Present({
  files,
  stories = ALL_STORIES,
  onWatched,
  onLearn,
  tabletop,
  ...props
}: PresentProps) {
  const [leadsToLearn] = useState(isFromLearn);
  const carried = hasCarried() ? use(readCarried()) : null;
  useEffect(() => {
    delete document.documentElement.dataset.arriving;
    // Opening a story reports a failure.
    if (!savesData())
      idle()
        .then(async () => (await storyFiles()).prepareStories())
        .catch(() => {});
  }, []);
  const worstParts = useWorstParts();
  const store = useStore();
  const { lead, startSample } = useTabletop(tabletop, files, props.onClose);
  const hasStory = () => isStoryAddress() || Boolean(props.decision ?? lead);
  // Closes the stage, which would cover the banner of an internal error. A story plays its own datacenter, and continues.
  const onStopped = useEffectEvent(() => {
    if (!hasStory()) props.onClose();
  });
  useEffect(
    () =>
      store.subscribe(({ status }, before) => {
        if (status.kind === 'crashed' && before.status.kind !== 'crashed') onStopped();
      }),
    [store],
  );
  const toLearn = () => {
    props.onClose();
    onLearn?.();
  };
  const toCost = () => {
    props.onClose();
    location.hash = '#/cost';
  };
  const toConsole = async (scenario: Scenario) => {
    const opened = await (await files()).openAtEnd(scenario).catch(failureOr(NOT_SAVED));
    if (!opened.ok) throw new Error(opened.message);
  };
  return (
    <Presentation
      {...props}
      offersStories={!hasStory()}
      lead={lead}
      library={{
        ...withSharedStory({ stories, open, leading: LEADING_STORIES }, carried),
        aliases: STORY_ALIASES,
        worstParts,
        FiguresDialog,
        toConsole,
        toCost,
        onTabletop: startSample,
        onWatched,
        onEnd: leadsToLearn ? toLearn : undefined,
      }}
    />
  );
}
