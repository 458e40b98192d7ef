import { supportEndOf, supportEndText } from '../../../simulation/domain/versions/support.ts';
import { OS_KEYS } from '../../../simulation/domain/versions/cluster-os.ts';
import { useAll } from '../../../console/store/hooks.tsx';

/** Names the end of support for the oldest functional level, if that falls within the term of a plan. */
export function SupportEnd() {
  const clusters = useAll('clusters');
  const oldest = OS_KEYS.find((os) => supportEndOf(os) !== null && clusters.some((it) => it.os === os));
  return oldest && <p>{supportEndText(oldest)} To rehearse the upgrade, choose Upgrade cluster in Hosts.</p>;
}
