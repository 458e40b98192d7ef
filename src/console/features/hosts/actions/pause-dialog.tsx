import { useRunAction } from '../../../api-hooks/run-action.tsx';
import { useCurrentAnswer } from '../../../api-hooks/use-current.ts';
import { ViewScript } from '../../../api-hooks/view-script.tsx';
import type { ClusterId, HostId } from '../../../../simulation/domain/ids.ts';
import { offerText } from '../../../../simulation/domain/forecasts/offers.ts';
import type { HostRow } from '../../../store/selectors/hosts/host-rows.ts';
import { Bar } from '../../../ui/controls/bar.tsx';
import { useVerdict } from '../../../ui/menus/checked.ts';
import { ActionDialog } from '../../../components/action-dialog.tsx';
import { formatMB } from '../../../../lib/format/format.ts';
import { ForecastSentence } from '../../../ui/controls/forecast-sentence.tsx';
import { reserveText } from '../cluster/reserve-text.ts';
import '../hosts.css';

/** Explains what pausing a node means and how it changes the memory reserve, before the user confirms. */
export function PauseDialog({ host, onClose }: { host: HostRow; onClose: () => void }) {
  const runAction = useRunAction();
  const refused = useVerdict(offerText('pauseNode', host.id))?.reason;
  return (
    <ActionDialog
      title={`Pause ${host.name}`}
      topic="Pause node"
      word="pauseNode"
      height={25}
      onClose={onClose}
      description={`${host.name} keeps its vote and its groups, which continue to run. Until you resume the node, no groups can be moved to it or fail over to it.`}
      label={`Pause ${host.name}`}
      blocked={refused}
      onConfirm={() => runAction('pauseNode', { host: host.id })}
    >
      {host.cluster && <ReserveAfter cluster={host.cluster} host={host.id} />}
      <p className="ui-muted">
        Pausing does not move anything off the node. To do both, use Evacuate node. The node stays paused
        after a restart.
      </p>
      <ViewScript orders={() => [{ name: 'pauseNode', args: { host: host.id } }]} />
    </ActionDialog>
  );
}

function ReserveAfter({ cluster, host }: { cluster: ClusterId; host: HostId }) {
  const params = { cluster };
  const { data } = useCurrentAnswer({
    key: ['reserveAfterPause', cluster, host],
    load: (ask) =>
      Promise.all([
        ask('memoryReserve', { params }),
        ask('memoryReserve', { params, query: { paused: host } }),
      ]),
  });
  if (!data) return <div className="hosts-reserve-after" aria-busy />;
  const [{ freeMB: before }, reserve] = data;
  const after = reserve.freeMB;
  return (
    <div className="hosts-forecast hosts-reserve-after">
      <ForecastSentence>
        Free memory for a failover will be <strong>{formatMB(after)}</strong> instead of {formatMB(before)}.
      </ForecastSentence>
      <Bar fraction={after / before} tone={reserve.survives === 0 ? 'warning' : 'load'} />
      <p>{reserveText(reserve)}</p>
    </div>
  );
}
