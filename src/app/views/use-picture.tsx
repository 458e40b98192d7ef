/** The picture of the open datacenter, with the menus and dialogs of its objects. The Overview and Sites show it. */
import { useState } from 'react';
import { useLiveMap, type LiveMapProps } from '../../console/features/map/use-live-map.tsx';
import { lazyComponent } from '../../console/ui/loading/lazy.tsx';
import { DialogPart } from '../../console/ui/loading/part.tsx';
import type { ObjectDialogOf } from './object-dialog.tsx';
import type { ObjectMenuCallbacks } from './object-menu.tsx';

const ObjectMenu = lazyComponent(async () => (await import('./object-menu.tsx')).ObjectMenu);
const ObjectDialog = lazyComponent(async () => (await import('./object-dialog.tsx')).ObjectDialog);

export type PictureProps = Omit<LiveMapProps, 'onDetails' | 'menuOf'> & ObjectMenuCallbacks;

export function usePicture(props: PictureProps, onDetails: () => void) {
  const [open, openDialog] = useState<ObjectDialogOf | null>(null);
  const map = useLiveMap({
    ...props,
    onDetails,
    menuOf: (id, isMenu) => (show) => (
      <ObjectMenu {...props} {...{ id, isMenu, show }} onDialog={openDialog} />
    ),
  });
  const onClose = () => openDialog(null);
  const dialog = open && (
    <DialogPart title="The dialog" onClose={onClose}>
      <ObjectDialog
        of={open}
        goTo={props.goTo}
        onCommand={props.onCommand}
        onClose={onClose}
        onDeleted={() => props.onSelect(null)}
      />
    </DialogPart>
  );
  return { ...map, dialog, openDialog };
}
