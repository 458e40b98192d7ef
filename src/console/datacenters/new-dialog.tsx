/** New datacenter, and the step from its first page to Setup. */
import { useState } from 'react';
import { NewDatacenterDialog } from '../features/new-datacenter/new-datacenter-dialog.tsx';
import { lazyComponent } from '../ui/loading/lazy.tsx';
import { DRAFT_PICTURE } from './draft-picture.tsx';
import type { LazyFiles } from './lazy-files.ts';

const SetupOfNew = lazyComponent(async () => (await import('./setup-dialog.tsx')).SetupOfNew);

export function NewDialog({
  files,
  ...props
}: {
  files: LazyFiles;
  onImport: () => void;
  onAgenda: () => void;
  onClose: () => void;
}) {
  const [text, setText] = useState<string | null>(null);
  const openFile = async (file: Blob, keep: boolean) => (await files()).openFile(file, keep);
  return text === null ? (
    <NewDatacenterDialog
      picture={DRAFT_PICTURE}
      openFile={openFile}
      onSetup={setText}
      onClose={props.onClose}
    />
  ) : (
    <SetupOfNew {...props} {...{ text, openFile }} />
  );
}
