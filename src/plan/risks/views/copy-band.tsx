/** The band of a copy. Its frames have no incident, so the downtime of a machine stands beside the sentences. */
import { Band, useHeadline } from '../../../console/components/headline-band.tsx';
import type { DatacenterState } from '../../../console/store/datacenter-store.ts';
import { useDatacenter } from '../../../console/store/hooks.tsx';
import { downtimeIn } from '../../../console/view-models/outages/machine-outages.ts';
import './copy-band.css';

const clockTextIn = (state: DatacenterState): string => {
  const downtime = downtimeIn(state);
  return downtime && !downtime.planned ? downtime.text : '';
};

export function CopyBand() {
  const text = useDatacenter(clockTextIn);
  return (
    <Band headline={useHeadline()}>
      {text && (
        <p className="headline-clock">
          <b>{text}</b> outage
        </p>
      )}
    </Band>
  );
}
