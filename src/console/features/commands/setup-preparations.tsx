/** The preparations for upgrading one node by hand, before the user submits the form. */
import { useForecast } from '../../api-hooks/use-current.ts';
import { UpgradePreparations } from '../../components/upgrade-preparations.tsx';
import type { ClusterId, HostId } from '../../../simulation/domain/ids.ts';
import { useEntity } from '../../store/hooks.tsx';

type Props = { host: HostId; refused: string | undefined };

/** Shows nothing for a host outside of clusters. */
export function SetupPreparations(props: Props) {
  const cluster = useEntity('hosts', props.host)?.cluster;
  return cluster ? <Loaded {...props} cluster={cluster} /> : null;
}

function Loaded({ cluster, host, refused }: Props & { cluster: ClusterId }) {
  const answer = useForecast('upgradePreparations', { params: { cluster }, query: { host } });
  return <UpgradePreparations of={answer?.items ?? []} refused={refused} />;
}
