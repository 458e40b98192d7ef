/** Sites, with the picture of the Overview and the dialogs that it opens. */
import { useState, type ReactNode } from 'react';
import type { ArrayId } from '../../simulation/domain/ids.ts';
import { hasSiteDetails, SiteDetails } from '../../console/features/sites/site-details.tsx';
import { SitesView } from '../../console/features/sites/sites-view.tsx';
import { useStore } from '../../console/store/hooks.tsx';
import { usePicture, type PictureProps } from './use-picture.tsx';

export function Sites(props: PictureProps & { replication: (array: ArrayId) => ReactNode }) {
  const { selected, goTo, replication } = props;
  const store = useStore();
  const [detailed, showDetails] = useState<string | null>(null);
  const opensOwn = (id: string) => {
    const hasDetails = hasSiteDetails(id, store.getState().tables);
    if (hasDetails) showDetails(id);
    return hasDetails;
  };
  const { picture, dialog, openDialog } = usePicture({ ...props, opensOwn }, () =>
    goTo('overview', selected, 'selection'),
  );
  return (
    <>
      <SitesView
        {...props}
        picture={picture}
        onDetails={showDetails}
        onReplica={(vm) => openDialog({ vm })}
      />
      {detailed !== null && (
        <SiteDetails id={detailed} replication={replication} onClose={() => showDetails(null)} />
      )}
      {dialog}
    </>
  );
}
