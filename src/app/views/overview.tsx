/** The Overview, with the picture of the datacenter and its charts. */
import { DetailsLine } from '../../console/features/map/lazy-parts.tsx';
import { OverviewView, type OverviewCallbacks } from '../../console/features/overview/overview-view.tsx';
import { lazyComponent } from '../../console/ui/loading/lazy.tsx';
import { Part } from '../../console/ui/loading/part.tsx';
import type { ViewProps } from '../../console/ui/layout/view-props.ts';
import type { ObjectMenuCallbacks } from './object-menu.tsx';
import { usePicture } from './use-picture.tsx';

const OverviewCharts = lazyComponent(
  async () => (await import('../../console/features/performance/overview-charts.tsx')).OverviewCharts,
);

export function Overview(props: ViewProps & OverviewCallbacks & ObjectMenuCallbacks) {
  const { picture, selection, offerMove, dialog } = usePicture(props, () => props.onTab('selection'));
  return (
    <>
      <OverviewView
        {...props}
        picture={picture}
        selection={selection}
        onMove={() => void offerMove()}
        migration={<DetailsLine selected={null} />}
        charts={
          <Part name="The charts">
            <OverviewCharts />
          </Part>
        }
      />
      {dialog}
    </>
  );
}
