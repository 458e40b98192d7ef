/** Opens a shared HTML file at its story. The stage reads the story, and shows its problems. */
import type { SharedKind } from '../console/sharing/shared-kind.ts';
import { SHARED_STORY } from './story-address.ts';

/** After a reload, the address has the beat, or the view for which the stage was left. */
const goToStory = (): void => {
  if (location.hash !== '') return;
  // Hides the console until the stage covers it.
  document.documentElement.dataset.arriving = '';
  history.replaceState(null, '', `#/overview?story=${SHARED_STORY}`);
  dispatchEvent(new HashChangeEvent('hashchange'));
};

export const sharedStory: SharedKind = async () => ({ arrive: goToStory });
