/** Asks before an action without a dialog of its own destroys the best clean copy of encrypted data. */
import { Button } from '../../console/ui/controls/button.tsx';
import { ConfirmButton } from '../../console/ui/controls/confirm-button.tsx';
import { Dialog } from '../../console/ui/layout/dialog.tsx';
import { useReadOnly } from '../../console/store/selectors/rows.ts';

type Props = { texts: readonly string[]; onClose: (isConfirmed: boolean) => void };

export function CopyThreatDialog({ texts, onClose }: Props) {
  return (
    <Dialog
      title="Give up a clean copy?"
      topic="Restore from backup"
      description="Recover the encrypted data first. The tab Copies of the virtual machine shows the way."
      open
      onClose={() => onClose(false)}
      buttons={
        <>
          <Button onClick={() => onClose(false)}>Keep the copy</Button>
          <ConfirmButton look="danger" disabled={useReadOnly()} onClick={() => onClose(true)}>
            Continue anyway
          </ConfirmButton>
        </>
      }
    >
      {texts.map((text) => (
        <p key={text}>
          <strong>{text}</strong>
        </p>
      ))}
    </Dialog>
  );
}
