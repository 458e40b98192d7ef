/** The dialogs that Risks and the runbooks share, each loaded when it is opened. */
import type { WatchedStrikeProps } from '../risks/views/risks-view.tsx';
import { lazyComponent } from '../../console/ui/loading/lazy.tsx';
import { DialogPart } from '../../console/ui/loading/part.tsx';

const WatchedStrike = lazyComponent(async () => (await import('./watched-strike.tsx')).WatchedStrike);
const FiguresDialog = lazyComponent(
  async () => (await import('../bill/views/figures-dialog.tsx')).FiguresDialog,
);

export const drawWatched = (watched: WatchedStrikeProps) => (
  <DialogPart title="The failure" onClose={watched.onClose}>
    <WatchedStrike {...watched} />
  </DialogPart>
);

export const drawFigures = (onClose: () => void) => (
  <DialogPart title="Change all figures" onClose={onClose}>
    <FiguresDialog onClose={onClose} />
  </DialogPart>
);
