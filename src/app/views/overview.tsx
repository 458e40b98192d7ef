/** The Overview, with the picture of the datacenter and its charts. */
import { useState } from 'react';
import { DetailsLine } from '../../features/map/later-parts.tsx';
import { useLiveMap, type LiveMapProps } from '../../features/map/use-live-map.tsx';
import { OverviewView, type OverviewDoors } from '../../features/overview/overview-view.tsx';
import { later } from '../../ui/loading/later.tsx';
import { DialogPart, Part } from '../../ui/loading/part.tsx';
import type { ViewProps } from '../../ui/layout/view-props.ts';

const OverviewCharts = later(
  async () => (await import('../../features/performance/overview-charts.tsx')).OverviewCharts,
);

const LunStepDialog = later(
  async () => (await import('../../features/storage/lun-dialog.tsx')).LunStepDialog,
);

export function Overview(props: ViewProps & OverviewDoors & Omit<LiveMapProps, 'onDetails'>) {
  const { picture, selection, offerMove, offerConnect } = useLiveMap({
    ...props,
    onDetails: () => props.onTab('selection'),
  });
  const [lunStep, setLunStep] = useState<{ lun: string | null } | null>(null);
  const close = () => setLunStep(null);
  return (
    <>
      {lunStep && (
        <DialogPart title="LUN" onClose={close}>
          <LunStepDialog {...lunStep} onClose={close} />
        </DialogPart>
      )}
      <OverviewView
        {...props}
        onCommand={(name, on) =>
          name === 'createLun' || name === 'presentLun' ? setLunStep({ lun: on }) : props.onCommand(name, on)
        }
        picture={picture}
        selection={selection}
        onMove={() => void offerMove()}
        onConnect={() => void offerConnect()}
        migration={<DetailsLine selected={null} />}
        charts={
          <Part name="The charts">
            <OverviewCharts />
          </Part>
        }
      />
    </>
  );
}
