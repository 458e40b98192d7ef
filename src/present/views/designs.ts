/** Which services a scene shows: those of the whole datacenter, or those of each design that the story compares. */
import type { PlayedStory, Scene } from '../../simulation/domain/replay/story.ts';
import type { withStore } from '../../console/store/compare/seekable-run-store.ts';
import { framing } from './picture/framing.ts';
import type { DesignServices } from './picture/view.ts';

/** Returns undefined if the story is about one design, or if the scene has a board in place of the picture. */
export const designsIn = (
  { camera, board, insurance }: Scene,
  { isComparison }: PlayedStory,
  run: ReturnType<typeof withStore>,
): DesignServices[] | undefined => {
  if (!isComparison || board || insurance) return undefined;
  return framing(run.store.getState().tables, camera, []).map(({ hosts }) => ({
    hosts,
    services: run.servicesOn(hosts),
  }));
};
