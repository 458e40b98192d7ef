/** Shows a link that opens this datacenter in another browser, or says why there is none and offers the file. */
import { use, useState } from 'react';
import type { NoLink } from '../../domain/outages/report.ts';
import { useDatacenter } from '../../store/hooks.tsx';
import { DoorDialog } from '../../ui/door/door-dialog.tsx';
import type { Parcel } from '../../ui/door/parcel.ts';
import type { DatacenterFiles } from './datacenter-files.ts';
import type { FilesLater } from './files-later.ts';

const NO_LINK: Record<NoLink['because'], string> = {
  'too-large': 'This datacenter and its actions are too large for a link. Send it as a file instead.',
  'not-repeatable':
    'A link contains only the actions, and these may no longer lead to the current state: a part of the history is missing or comes from another version. Send the datacenter as a file instead.',
};

const linkParcel = (files: DatacenterFiles, hasBranches: boolean): Parcel => {
  const { isReal, real: realFile } = files.fileParcel();
  return {
    kind: 'link',
    isReal,
    also: hasBranches ? 'To send all branches, choose File, Save.' : undefined,
    real: async () => {
      const link = await files.link();
      return typeof link === 'string'
        ? { text: link }
        : { ...(await realFile()), warning: NO_LINK[link.because] };
    },
    neutral: async () => {
      const { link, names, warning, ...file } = await files.withoutNames();
      if (typeof link === 'string') return { text: link, names, warning };
      return { ...file, names, warning: `${NO_LINK[link.because]} ${warning ?? ''}` };
    },
  };
};

export function LinkDialog({ files: load, onClose }: { files: FilesLater; onClose: () => void }) {
  const files = use(load());
  const hasBranches = useDatacenter(({ branches }) => branches.length > 1);
  const [parcel] = useState(() => linkParcel(files, hasBranches));
  return <DoorDialog parcel={parcel} onClose={onClose} />;
}
