import { useNotify } from '../layout/notices.tsx';
import { letOut } from './let-out.ts';
import type { Parcel } from './parcel.ts';

/** `letOut` for a button or menu entry, which has no place of its own for an error. */
export const useLetOut = (): ((parcel: Parcel) => void) => {
  const notify = useNotify();
  return (parcel) =>
    void letOut(parcel).catch((error: Error) =>
      notify({
        kind: 'error',
        title: 'Nothing was exported',
        text: error.message,
        next: 'Check the connection, then try again.',
      }),
    );
};
