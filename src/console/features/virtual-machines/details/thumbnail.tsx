import type { VmId } from '../../../../simulation/domain/ids.ts';
import { useSession } from '../../../view-models/connect/session.ts';
import { useConnect } from '../../../store/window/connection.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { GuestPicture } from '../../../components/connect/guest-picture.tsx';

/** A thumbnail of the guest's screen that opens Connect. Not shown in a drill. */
export function Thumbnail({ vm }: { vm: VmId }) {
  const session = useSession(vm);
  const connect = useConnect();

  return (
    session && (
      <div className="vm-thumbnail">
        <div role="presentation" onClick={() => connect(vm)}>
          <GuestPicture session={session} />
        </div>
        <Button icon="screen" onClick={() => connect(vm)}>
          Connect
        </Button>
      </div>
    )
  );
}
