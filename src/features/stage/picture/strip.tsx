/** The line below the hosts: the storage, or the votes, disks or steps that explain the moment. */
import { outagePhases } from '../../../explain/outage-phases.ts';
import { shortName } from '../../../explain/picture/short-names.ts';
import type { Side } from '../../../domain/diagnosis.ts';
import type { Lun } from '../../../domain/records/hardware.ts';
import type { Camera } from '../../../domain/story.ts';
import { arrayHealth } from '../../../store/array-health.ts';
import { clusterDiagnosisIn } from '../../../store/blocked.ts';
import type { ClusterHealth } from '../../../store/cluster-health.ts';
import type { DatacenterState, Tables } from '../../../store/datacenter-store.ts';
import { useDatacenter } from '../../../store/hooks.tsx';
import { useClusterHealth } from '../../../store/rows.ts';
import { useVoters } from '../../../store/voters.ts';
import { formatQuantity } from '../../../format/format.ts';
import { Icon } from '../../../ui/icons.tsx';
import { PhaseBar } from '../../../ui/phase-bar.tsx';
import type { Panel } from './panels.ts';

const MOST_DISKS = 4;
/** Letters of the voters' names that fit beside the result. */
const MOST_LETTERS = 44;

const verdictOf = ({ stop, deciding, votes, total, need }: ClusterHealth): string => {
  if (stop !== null && votes >= need) return `${stop}: ${votes} of ${total} votes`;
  if (deciding) return deciding === 'regroup' ? `Voting: ${need} votes needed` : 'Asking the witness';
  return `${stop === null ? '' : 'Stopped: '}${votes} of ${total} votes, ${need} needed`;
};

/** The side of a panel that shows a part of its cluster, such as a room. Null: the votes are those of the whole cluster. */
const sideShown = ({ hosts, cluster }: Panel, state: DatacenterState): Side | null => {
  const diagnosis = cluster && clusterDiagnosisIn(state, cluster);
  if (!diagnosis || hosts.length === state.tables.clusters.get(cluster)?.nodes.length) return null;
  const nodes = hosts.map((id) => state.tables.hosts.get(id)?.node);
  return diagnosis.sides.find((side) => side.nodes.some((node) => nodes.includes(node))) ?? null;
};

type VotesProps = { health: ClusterHealth; isAlone: boolean; side: Side | null };

function Votes({ health, isAlone, side }: VotesProps) {
  const voters = useVoters(health.id);
  const nodes = voters.filter(({ id }) => id.startsWith('node')).map(({ name }) => name);
  const isShort = nodes.join('').length > MOST_LETTERS;
  const names = voters.map(({ name }) =>
    !nodes.includes(name) ? 'Witness' : isShort ? shortName(name, nodes) : name,
  );
  const hasNames = isAlone && voters.length < 14 && names.join('').length <= MOST_LETTERS + 'Witness'.length;
  const counted = voters.map(({ id, votes }) => {
    if (side === null) return votes;
    return id.startsWith('node') ? side.nodes.some((node) => node === id) : side.hasWitness;
  });
  return (
    <div className="stage-strip" data-tone={health.up ? 'ok' : 'error'}>
      <ul aria-label="Votes">
        {voters.map(({ id }, i) => {
          const counts = counted[i];
          return (
            <li key={id} data-tone={counts ? 'ok' : 'error'}>
              <Icon name={counts ? 'check' : 'close'} title={counts ? 'Vote:' : 'No vote:'} />
              <span className={hasNames ? undefined : 'ui-visually-hidden'}>{names[i]}</span>
            </li>
          );
        })}
      </ul>
      <b>{verdictOf({ ...health, votes: side?.votes ?? health.votes })}</b>
    </div>
  );
}

const diskStates = ({ cluster }: Panel, { clusters, groups, resources }: Tables) =>
  ((cluster && clusters.get(cluster)?.groups) ?? [])
    .flatMap((id) => groups.get(id)?.resources ?? [])
    .flatMap((id) => resources.get(id) ?? [])
    .filter(({ type }) => type === 'Physical Disk');

const storageOf = (panel: Panel, luns: readonly Lun[], tables: Tables): { status: string; says: string } => {
  const trouble = luns
    .map(({ array }) => arrayHealth(tables.arrays.get(array)!))
    .find(({ status }) => status !== 'ok');
  if (trouble) return trouble;
  const disks = diskStates(panel, tables);
  if (disks.length === 0) return { status: 'ok', says: `Storage: ${formatQuantity(luns.length, 'disk')}` };
  const failed = disks.filter(({ state }) => state === 'Failed').length;
  if (failed > 0)
    return { status: 'error', says: `Shared storage: ${formatQuantity(failed, 'disk')} failed` };
  const online = disks.filter(({ state }) => state === 'Online').length;
  return {
    status: 'ok',
    says: `Shared storage: ${online === disks.length ? 'all' : `${online} of ${disks.length}`} disks are online`,
  };
};

const diskText = ({ name, vms, reservedBy }: Lun, count: number, tables: Tables): string => {
  if (count > 1) return vms.length === 1 ? tables.vms.get(vms[0])!.name : name;
  return `${name}: ${reservedBy ? `owned by ${tables.hosts.get(reservedBy)!.name}` : 'no owner'}`;
};

export function Strip({
  panel,
  detail,
  isAlone,
}: {
  panel: Panel;
  detail: Camera['detail'];
  isAlone: boolean;
}) {
  const state = useDatacenter((all) => all);
  const health = useClusterHealth().find(({ id }) => id === panel.cluster);
  if (health && (detail === 'votes' || detail === 'heartbeats' || !health.up || health.deciding))
    return <Votes health={health} side={sideShown(panel, state)} isAlone={isAlone} />;

  const [only] = panel.focus.length === 1 ? panel.focus : [];
  if (detail === 'downtime' && isAlone && only?.pastOutages[0] && !only.outage)
    return (
      <PhaseBar label={`Downtime of ${only.name}`} phases={outagePhases(only, only.pastOutages[0], state)} />
    );

  const vms = detail === 'disks' && isAlone && panel.focus.length > 0 ? panel.focus : panel.vms;
  const luns = [...new Set(vms.flatMap((vm) => vm.luns))].flatMap((id) => state.tables.luns.get(id) ?? []);
  const { status, says } = storageOf(panel, luns, state.tables);
  const services = panel.servers.flatMap((server) => server.services);
  const toneOf = (lun: Lun) => {
    if (diskStates(panel, state.tables).some((disk) => disk.lun === lun.id && disk.state === 'Failed'))
      return 'error';
    return services.some(({ id, tone }) => tone === 'busy' && lun.vms.includes(id)) ? 'busy' : 'ok';
  };
  return detail === 'disks' && luns.length <= MOST_DISKS ? (
    <div className="stage-strip" data-tone="ok">
      <ul aria-label="Disks">
        {luns.map((lun) => (
          <li key={lun.id} data-tone={toneOf(lun)}>
            <Icon name={toneOf(lun) === 'error' ? 'error' : 'lun'} />{' '}
            <span>{diskText(lun, luns.length, state.tables)}</span>
          </li>
        ))}
      </ul>
    </div>
  ) : (
    <p className="stage-strip" data-tone={status}>
      <Icon name="array" /> {says}
    </p>
  );
}
