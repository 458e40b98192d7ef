import { Suspense, use, useState } from 'react';
import { NewDialog, type NewDialogProps } from './new-dialog.tsx';

type Props = Omit<NewDialogProps, 'file'>;

/** Edits the file of the open datacenter, and opens the result as another datacenter. */
export function ChangeDialog(props: Props) {
  const [file] = useState(() => props.files().then((its) => its.changedFile()));
  // Only the child suspends. A component that suspends before it mounts loses its state, and would request the file
  // endlessly.
  return (
    <Suspense>
      <WithFile {...props} file={file} />
    </Suspense>
  );
}

function WithFile({ file, ...props }: Props & { file: Promise<object> }) {
  return <NewDialog {...props} file={use(file)} />;
}
