/** The Create Cluster dialog: the choice of nodes and witness, with their networks and validation. */
import { useAnswer } from '../../../api-hooks/use-current.ts';
import { powerLabel } from '../../../../simulation/domain/terms/console-status.ts';
import { useState } from 'react';
import { NETWORK_ROLES } from '../../../../simulation/domain/clusters/cluster-networks.ts';
import type { HostId } from '../../../../simulation/domain/ids.ts';
import { nameAfter } from '../../../../simulation/domain/hosts/new-host.ts';
import { cleanName, CLUSTER_NAME_RULE, isClusterName } from '../../../../simulation/domain/names.ts';
import type { Host } from '../../../../simulation/domain/records/hardware.ts';
import { newestVersionOf, VERSIONS } from '../../../../simulation/domain/versions/versions.ts';
import { formatMB } from '../../../../lib/format/format.ts';
import type { Tables } from '../../../store/datacenter-store.ts';
import { useAll } from '../../../store/hooks.tsx';
import { useTables } from '../../../store/use-tables.ts';
import type { ClusterOs } from '../../../../simulation/domain/versions/cluster-os.ts';
import type { ClusterProposal } from '../../../../simulation/domain/clusters/cluster-proposal.ts';
import { Decision } from '../../../ui/controls/decision.tsx';
import { FormProblem } from '../../../ui/controls/form-row.tsx';
import { PropertyList } from '../../../ui/controls/property-list.tsx';
import { DraftValidation } from './draft-validation.tsx';
import { SetupDialog } from './setup-dialog.tsx';
import { SetupChoiceRow, TextRow } from './setup-fields.tsx';
import { useSubmit } from './use-submit.ts';
import {
  witnessKindOf,
  quorumFor,
  quorumText,
  recommendedWitness,
  witnessDisks,
  witnessKinds,
  type WitnessChoice,
} from './witness-choice.ts';

const FIELDS = ['name', 'nodes', 'lun', 'share'] as const;

const firstName = ({ clusters, hosts }: Tables): string => {
  const names = [...hosts.values(), ...clusters.values()].map(({ name }) => name);
  const next = nameAfter([...clusters.values()].at(-1)?.name ?? 'HVCLUSTER00', names);
  return isClusterName(next) ? next : nameAfter('HVCLUSTER00', names);
};

/**
 * Preselects the empty hosts, or all available ones if fewer than two are empty. Selects none if that exceeds the node
 * limit.
 */
const firstNodes = (bare: readonly Host[]): HostId[] => {
  const ready = bare.filter(({ power, newCluster }) => power.kind === 'on' && newCluster === null);
  const empty = ready.filter(({ vms }) => vms.length === 0);
  const chosen = empty.length >= 2 ? empty : ready;
  return chosen.length > VERSIONS[newestVersionOf(chosen)].nodes ? [] : chosen.map(({ id }) => id);
};

export function CreateClusterDialog({ onClose }: { onClose: () => void }) {
  const tables = useTables();
  const hosts = useAll('hosts');
  const [name, setName] = useState(() => firstName(tables));
  const [nodes, setNodes] = useState(() =>
    firstNodes(hosts.filter(({ cluster, esx }) => cluster === null && !esx)),
  );
  const [chosen, choose] = useState<WitnessChoice | null>(null);
  const [path, setPath] = useState(String.raw`\\FS1\Witness`);
  const [ignoreFailedTests, setIgnored] = useState(false);
  const [isChecked, setChecked] = useState(false);
  const { submit, problemAt, otherProblem, clearProblem, isRefused } = useSubmit(
    FIELDS,
    `Create cluster: ${name}`,
    onClose,
  );
  const {
    data: proposal,
    error,
    isOutdated,
  } = useAnswer('clusterProposal', {
    query: { node: nodes },
    enabled: nodes.length > 0,
    subject: 'new cluster',
  });
  const os = tables.hosts.get(nodes[0])?.os ?? undefined;
  // On a bare array the engine would take the smallest disk, whatever its purpose, so the user must choose.
  const mustDecide = chosen === null && [...tables.arrays.values()].some(({ bare }) => bare);
  const witness = chosen ?? (proposal && !mustDecide ? recommendedWitness(proposal) : null);
  // Until the recommendation for these nodes arrives, nulls let the engine make the same choice.
  const quorum =
    witness === null || (chosen === null && isOutdated)
      ? { model: null, lun: null, share: null }
      : quorumFor(witness, path);
  const action =
    nodes.length === 0 || mustDecide
      ? null
      : ({ name: 'createCluster', args: { name, nodes, ...quorum, ignoreFailedTests } } as const);
  return (
    <SetupDialog
      title="Create cluster"
      word="failoverCluster"
      description="The hosts are validated first. They keep their virtual machines, which do not become highly available."
      label={`Create ${name.trim() || 'cluster'}`}
      action={action}
      onSubmit={() => (action ? submit(action) : setChecked(true))}
      onChange={() => [clearProblem(), setChecked(false)]}
      problem={otherProblem}
      isRefused={isRefused || isChecked}
      onClose={onClose}
    >
      <div className="hosts-setup-columns">
        <div className="hosts-setup-column">
          <TextRow
            label="Name"
            value={name}
            onChange={setName}
            longest={63}
            problem={
              isClusterName(cleanName(name)) ? problemAt('name') : `Enter a name of ${CLUSTER_NAME_RULE}.`
            }
          />
          <Nodes
            hosts={hosts.filter(({ id, cluster, esx }) => (cluster === null && !esx) || nodes.includes(id))}
            nodes={nodes}
            onChange={setNodes}
            problem={
              isChecked && nodes.length === 0
                ? 'Choose the hosts that become nodes.'
                : (problemAt('nodes') ?? (nodes.length > 0 ? error?.message : undefined))
            }
          />
          {proposal && (
            <>
              <Witness
                proposal={proposal}
                os={os}
                witness={witness}
                onChange={choose}
                hint={witness ? quorumText(quorumFor(witness, path).model, nodes.length, os) : undefined}
                problem={isChecked && mustDecide ? 'Choose a witness, or none.' : problemAt('lun')}
              />
              {witness === 'share' && (
                <TextRow
                  label="Path"
                  value={path}
                  onChange={setPath}
                  longest={200}
                  problem={problemAt('share')}
                />
              )}
              <Networks hosts={hosts.filter(({ id }) => nodes.includes(id))} />
            </>
          )}
        </div>
        <section aria-label="Validation">
          <h3>Validation</h3>
          {proposal ? (
            <DraftValidation report={proposal.validation} />
          ) : (
            <p className="ui-muted">
              {nodes.length === 0 || error ? 'Choose hosts that are on to validate them.' : 'Validating…'}
            </p>
          )}
          {(proposal?.validation.result === 'Failed' || ignoreFailedTests) && (
            <label className="hosts-check">
              <input
                type="checkbox"
                checked={ignoreFailedTests}
                onChange={(event) => setIgnored(event.target.checked)}
              />
              Create the cluster despite failed tests
            </label>
          )}
        </section>
      </div>
    </SetupDialog>
  );
}

type WitnessProps = {
  proposal: ClusterProposal;
  os: ClusterOs | undefined;
  witness: WitnessChoice | null;
  onChange: (witness: WitnessChoice) => void;
  hint: string | undefined;
  problem: string | undefined;
};

function Witness({ proposal, os, witness, onChange, ...about }: WitnessProps) {
  const disks = witnessDisks(useTables(), proposal);
  const kind = witness && witnessKindOf(witness);
  return (
    <>
      <Decision
        {...about}
        legend="Witness"
        options={witnessKinds(disks.length > 0 || kind === 'disk', os)}
        value={kind}
        onChange={(next) => onChange(next === 'disk' ? disks[0][0] : next)}
      />
      {witness && kind === 'disk' && (
        <SetupChoiceRow label="Disk" value={witness} options={disks} onChange={onChange} />
      )}
    </>
  );
}

type NodesProps = {
  hosts: readonly Host[];
  nodes: readonly HostId[];
  onChange: (nodes: HostId[]) => void;
  problem: string | undefined;
};

function Nodes({ hosts, nodes, onChange, problem }: NodesProps) {
  const toggle = (id: HostId) =>
    onChange(hosts.map((host) => host.id).filter((other) => nodes.includes(other) !== (other === id)));
  return (
    <fieldset>
      <legend>Nodes</legend>
      <div className="hosts-candidates">
        {hosts.map(({ id, name, model, ramMB, power }) => (
          <label key={id} className="hosts-check">
            <input
              type="checkbox"
              checked={nodes.includes(id)}
              aria-invalid={problem !== undefined}
              onChange={() => toggle(id)}
            />
            <span>
              {name}{' '}
              <span className="ui-muted">
                {power.kind === 'on' ? `${model}, ${formatMB(ramMB)}` : powerLabel(power)}
              </span>
            </span>
          </label>
        ))}
      </div>
      {problem !== undefined && <FormProblem>{problem}</FormProblem>}
    </fieldset>
  );
}

/** Lists the networks of the new cluster with their roles: every network that one of its nodes is on. */
function Networks({ hosts }: { hosts: readonly Host[] }) {
  const networks = useAll('networks').filter(({ id }) =>
    hosts.some(({ nics }) => nics.some(({ network }) => network === id)),
  );
  if (networks.length === 0) return null;
  return (
    <PropertyList
      title="Networks"
      properties={networks.map(({ name, role }) => ({ name, value: NETWORK_ROLES[role] }))}
    />
  );
}
