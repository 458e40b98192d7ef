import { AgendaDialog } from '../../views/agenda/agenda-dialog.tsx';
import { useOwnDrills } from '../trainer/use-own-drills.ts';
import { SendAgenda } from '../trainer/send.tsx';
import { offersWith } from './offers.ts';

export function NewAgenda({ onClose }: { onClose: () => void }) {
  const { data: own } = useOwnDrills();
  return (
    <AgendaDialog
      offers={own ? offersWith(own) : []}
      send={(file) => <SendAgenda file={file} />}
      onClose={onClose}
    />
  );
}
