/** Save with neutral names: the dialog of the door, for any datacenter. */
import { use, useState } from 'react';
import { DoorDialog } from '../../ui/door/door-dialog.tsx';
import type { FilesLater } from './files-later.ts';

export function SaveDialog({ files, onClose }: { files: FilesLater; onClose: () => void }) {
  const [parcel] = useState(use(files()).fileParcel);
  return <DoorDialog parcel={parcel} startsNeutral onClose={onClose} />;
}
