/** Connects New datacenter to the Map, the reader of files, and the worker that builds its draft. */
import { startWhatIf } from '../../simulation/what-if/client.ts';
import { SmallMap } from '../features/map/small-map.tsx';
import { NewDatacenterDialog } from '../features/new-datacenter/new-datacenter-dialog.tsx';
import { Part } from '../ui/loading/part.tsx';
import type { LazyFiles } from './lazy-files.ts';

/** Parses a file while it is edited. The parser loads on demand, because it is larger than the dialog. */
const readText = async (text: string) =>
  (await import('../../simulation/scenario/forms/form-file.ts')).readFormText(text);

const map = (
  <Part name="The Map">
    <SmallMap showsControllers={false} />
  </Part>
);

export type NewDialogProps = { files: LazyFiles; file?: object; onClose: () => void };

export function NewDialog({ files, ...props }: NewDialogProps) {
  return (
    <NewDatacenterDialog
      {...props}
      {...{ readText, map }}
      start={startWhatIf}
      openFile={async (...file) => (await files()).openFile(...file)}
    />
  );
}
