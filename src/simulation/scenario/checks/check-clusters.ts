import { OS_NAMES } from '../../domain/versions/cluster-os.ts';
import { MODEL_NAMES, witnessKind } from '../../domain/clusters/quorum.ts';
import { checkHeartbeats } from './check-heartbeats.ts';
import { checkKnown, checkUnique } from './check-names.ts';
import { checkStart, checkVotes } from './check-votes.ts';
import type { FileIndex, ReportProblem } from './check.ts';
import type { DatacenterFile } from '../schema/file-schema.ts';
import { nextVersion } from '../../domain/versions/rolling-upgrade.ts';

type Cluster = DatacenterFile['clusters'][number];

const checkWitness = (cluster: Cluster, i: number, index: FileIndex, report: ReportProblem): void => {
  const path = ['clusters', i, 'witness'];
  const { quorumModel, witness, share } = cluster;
  const onDisk = witnessKind(quorumModel) === 'disk';
  if (onDisk && witness === null)
    report(
      path,
      `${MODEL_NAMES[quorumModel]} needs a witness disk.`,
      'Enter the name of a LUN of 512 MB or more, or choose NM.',
    );
  if (!onDisk && witness !== null)
    report(
      path,
      `${MODEL_NAMES[quorumModel]} does not use a witness disk.`,
      'Remove this field, or choose NDM.',
    );
  if (quorumModel === 'NFSM' && share === null)
    report(
      ['clusters', i, 'share'],
      'Node and File Share Majority needs a file share witness.',
      'Enter the path of a share on a server outside of the cluster, such as \\\\FS1\\Witness, or choose NM.',
    );
  if (witness === null || !checkKnown(witness, index.luns, 'LUN', path, report)) return;
  if (index.witnesses.get(witness) !== cluster.name)
    report(
      path,
      `${witness} is already the witness of ${index.witnesses.get(witness)}.`,
      'Use a different witness disk for each cluster.',
    );
  if ((index.luns.get(witness)?.sizeMB ?? 0) < 512)
    report(path, `${witness} is smaller than 512 MB.`, 'Make the witness LUN 512 MB or larger.');
};

/** At the start, all nodes must be able to communicate, so each pair needs a common network that the cluster can use. */
const checkRoutes = (cluster: Cluster, i: number, index: FileIndex, report: ReportProblem): void => {
  const plugged = (node: string): string[] =>
    (index.hosts.get(node)?.nics ?? []).flatMap(({ network }) => (network === null ? [] : [network]));
  const enabled = (network: string): boolean => index.networks.get(network)?.role !== 0;
  cluster.nodes.forEach((node, n) => {
    const mine = plugged(node);
    const apart = cluster.nodes.slice(0, n).find((other) => {
      const theirs = plugged(other);
      // A file does not have to define the network adapters of a host.
      if (mine.length === 0 || theirs.length === 0) return false;
      return !mine.some((network) => enabled(network) && theirs.includes(network));
    });
    if (apart !== undefined)
      report(
        ['clusters', i, 'nodes', n],
        `${node} and ${apart} have no common network that the cluster can use, so they cannot exchange heartbeats.`,
        'Connect both hosts to the same network, with role 1 or 3.',
      );
  });
};

export const checkClusters = (file: DatacenterFile, index: FileIndex, report: ReportProblem): void => {
  checkUnique(
    file.clusters.map(({ name }, i) => ({ name, path: ['clusters', i, 'name'] })),
    'cluster',
    report,
  );
  const taken = new Map<string, string>();
  file.clusters.forEach((cluster, i) => {
    let complete = true;
    cluster.nodes.forEach((node, n) => {
      const path = ['clusters', i, 'nodes', n];
      complete = checkKnown(node, index.hosts, 'host', path, report) && complete;
      const other = taken.get(node);
      if (other !== undefined)
        report(
          path,
          `${node} is already a node of ${other}.`,
          'Remove this entry. List each host only once and in one cluster.',
        );
      taken.set(node, cluster.name);
      const os = index.hosts.get(node)?.os;
      // A node with the next version puts the cluster into mixed mode (R-2002).
      if (os !== undefined && os !== cluster.os && os !== nextVersion(cluster.os))
        report(
          path,
          `${node} runs ${OS_NAMES[os]}, but ${cluster.name} runs ${OS_NAMES[cluster.os]}.`,
          `Remove "os" from ${node}, or give the cluster the same version.`,
        );
    });
    checkHeartbeats(cluster, i, report);
    checkWitness(cluster, i, index, report);
    checkVotes(cluster, i, index, report);
    if (!complete) return;
    checkStart(cluster, i, index, report);
    checkRoutes(cluster, i, index, report);
  });
};
