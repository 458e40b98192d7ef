/** On call, with the means to begin a night and to send it. */
import { use } from 'react';
import { OnCallDialog } from '../../features/learn/on-call/on-call-dialog.tsx';
import { DATACENTERS } from '../datacenters/datacenters.ts';
import type { FilesLater } from '../datacenters/files-later.ts';
import { beginNight, OWN } from './nights.ts';

const CHOICES = [
  { id: OWN, name: 'My current datacenter' },
  ...DATACENTERS.map(({ file, name }) => ({ id: file, name })),
];

export function OnCall({ files, onClose }: { files: FilesLater; onClose: () => void }) {
  const { exercises } = use(files());
  return (
    <OnCallDialog
      datacenters={CHOICES}
      begin={(choice, keep) => beginNight(exercises, choice, keep)}
      onClose={onClose}
    />
  );
}
