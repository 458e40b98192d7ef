/** Risks as a view and as a section of the Report, with its workers, and the Map and Compare for what it finds. */
import type { Changes } from '../features/weak-points/applying.tsx';
import { RisksSection, WeakPointsView, type Watched } from '../features/weak-points/weak-points-view.tsx';
import { findWeakPoints } from '../runs/weak-points/start.ts';
import { later, loadLater } from '../ui/later.tsx';
import { DialogPart } from '../ui/part.tsx';
import type { ViewProps } from '../ui/view-props.ts';
import type { FilesLater } from './datacenters/files-later.ts';

// Without its server, the page cannot start a worker, and plays the failures itself.
loadLater(() => import('../runs/weak-points/serve.ts'));
loadLater(() => import('../runs/weak-points/watch/serve.ts'));
loadLater(() => import('../runs/weak-points/applied/answer.ts'));

const WatchedFailure = later(async () => (await import('./watched-failure.tsx')).WatchedFailure);

const dialog = (watched: Watched) => (
  <DialogPart title="The failure" onClose={watched.onClose}>
    <WatchedFailure {...watched} />
  </DialogPart>
);

export function WeakPoints({
  files,
  ...props
}: Pick<ViewProps, 'goTo'> & { files: FilesLater; onReport: () => void }) {
  const opened = async () => (await files()).changes();
  const changes: Changes = {
    apply: async (trial) => (await opened()).apply(trial),
    takeBack: async () => (await opened()).takeBack(),
    canTakeBack: async () => (await opened()).canTakeBack(),
  };
  return <WeakPointsView {...props} find={findWeakPoints} dialog={dialog} changes={changes} />;
}

export const RisksInReport = (props: Pick<ViewProps, 'goTo'> & { onReady: (isReady: boolean) => void }) => (
  <RisksSection {...props} find={findWeakPoints} dialog={dialog} />
);
