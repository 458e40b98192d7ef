/** A dialog that plays one failure on the Map, on a copy of the datacenter. */
import type { ReactNode } from 'react';
import { Pending } from '../../../console/features/compare/both-sides.tsx';
import { FailureClock } from '../../../console/features/compare/shared-clock.tsx';
import { openPlayer } from '../../../console/store/compare/comparison-player.ts';
import type { WhatIfState } from '../../../console/store/compare/use-what-if.ts';
import { DatacenterProvider } from '../../../console/store/hooks.tsx';
import { Button } from '../../../console/ui/controls/button.tsx';
import { Dialog } from '../../../console/ui/layout/dialog.tsx';
import type { PaceLeg } from '../../../simulation/domain/film/pace.ts';
import { SECOND, type SimMs } from '../../../simulation/domain/units.ts';
import { CopyBand } from './copy-band.tsx';
import '../../../console/features/compare/compare.css';

const LABELS = {
  running: 'Preparing the failure…',
  progress: 'Progress of the preparation',
  failed: 'The failure could not be played',
};

/**
 * Playback starts this long before a failure that follows maintenance, and stays at real time for twice as long after
 * any failure.
 */
const LEAD_MS = 2 * SECOND;
/** After its film, the datacenter is only waiting for a timeout or a retry. */
const WAITING_SPEED = 100;

type Prepared = { from: SimMs; failsAt: SimMs; until: SimMs; down: number[]; pace: PaceLeg[] };

/** Starts the playback just before the failure. */
export const openFailure = async (
  whatIf: Parameters<typeof openPlayer>[0],
  { from, failsAt, until, down, pace: film }: Prepared,
) => {
  const at = Math.max(from, failsAt - LEAD_MS);
  const pace = [{ to: failsAt, speed: 1 }, ...film, { to: until, speed: WAITING_SPEED }];
  const player = await openPlayer(whatIf, { at, from, until, pace });
  player.set({ isPlaying: true, speed: 1 });
  return { player, at, down };
};

type Props = {
  title: string;
  result: ReactNode;
  caveats?: string;
  /** The view that opened the dialog. */
  from: string;
  state: WhatIfState<Awaited<ReturnType<typeof openFailure>>> & { retry: () => void };
  /** The Map, which reads the store of the nearest `DatacenterProvider`. */
  map: ReactNode;
  onClose: () => void;
};

export function PlayedFailure({ title, result, caveats, from, state, map, onClose }: Props) {
  const played = 'value' in state ? state.value : null;
  return (
    <Dialog title={title} open onClose={onClose}>
      <div className="compare">
        <div className="compare-failure">
          <p>
            {result}{' '}
            <span className="ui-muted">{caveats} This is a copy; your datacenter does not change.</span>
          </p>
          <Button onClick={onClose}>Back to {from}</Button>
        </div>
        {played ? (
          <DatacenterProvider store={played.player.stores.left}>
            <div className="compare-alone">
              <CopyBand />
              <div className="compare-map">{map}</div>
            </div>
            <FailureClock player={played.player} down={played.down} againFrom={played.at} />
          </DatacenterProvider>
        ) : (
          <div role="status" className="compare-no-result">
            <Pending state={state} words={LABELS} />
          </div>
        )}
      </div>
    </Dialog>
  );
}
