/** Connects Continuity to the open datacenter, its workers, Setup, the Report and the stage. */
import type { ViewContext } from '../../console/routing/slots.ts';
import { lazyComponent } from '../../console/ui/loading/lazy.tsx';
import { DialogPart } from '../../console/ui/loading/part.tsx';
import { continuitySourceOf } from './source.ts';
import { ContinuityView, type WatchedStrikeProps } from './views/continuity-view.tsx';

const WatchedStrike = lazyComponent(async () => (await import('./watched-strike.tsx')).WatchedStrike);

const drawWatched = (watched: WatchedStrikeProps) => (
  <DialogPart title="The failure" onClose={watched.onClose}>
    <WatchedStrike {...watched} />
  </DialogPart>
);

export function Continuity({
  files,
  tab,
  onTab,
  goTo,
  onOpen,
  onAgenda,
  onPractice,
  onPrint,
  onPresent,
}: ViewContext) {
  return (
    <ContinuityView
      {...{ tab, onTab, goTo, drawWatched, onAgenda, onPractice }}
      source={continuitySourceOf(files)}
      onSetup={(start) => onOpen({ kind: 'setup', ...start })}
      onReport={() => onPrint('continuity')}
      onPresent={(continuity) => onPresent({ continuity })}
    />
  );
}
