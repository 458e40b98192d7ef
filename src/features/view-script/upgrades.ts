/** The scripts of a rolling upgrade, after Microsoft's procedure. */
import type { CommandName } from '../../api/client/run-action.tsx';
import type { HostId } from '../../domain/ids.ts';
import { isAhead } from '../../domain/versions/cluster-os.ts';
import { inCluster } from './in-cluster.ts';
import { NODE_SCRIPTS } from './nodes.ts';
import { inPowerShell as quoted } from './quoting.ts';
import { nameIn, partsOf, unless, type ScriptContext, type ScriptPart, type ScriptWriter } from './script.ts';

const BY_HAND = 'No cmdlet upgrades Windows. Run Setup from the installation media on each host.';

const setup = ({ tables }: ScriptContext, host: HostId): ScriptPart => ({
  shell: 'prompt',
  on: nameIn(tables.hosts, host),
  lines: [
    'rem Before an upgrade to 2022, remove any LBFO team under a virtual switch.',
    'setup.exe /auto upgrade',
    'rem Wait until Windows runs again.',
  ],
});

const upgradeCluster: ScriptWriter<'upgradeCluster'> = (context, { cluster: id }) => {
  const { clusters, hosts } = context.tables;
  const cluster = clusters.get(id);
  const older = [...hosts.values()].filter(
    (host) => cluster && host.cluster === id && !isAhead(host, cluster),
  );
  const turns = older.flatMap(({ id: host }) => [
    ...partsOf(NODE_SCRIPTS.evacuateNode(context, { host })),
    setup(context, host),
    ...partsOf(NODE_SCRIPTS.resumeNode(context, { host, failback: true })),
  ]);
  return unless([BY_HAND], turns);
};

export const UPGRADE_SCRIPTS = {
  upgradeHost: (context, { host }) => unless([BY_HAND], [setup(context, host)]),
  upgradeCluster,
  updateFunctionalLevel: (context, { cluster }) =>
    inCluster(context, cluster, {
      exe: ['rem This version has no functional level.'],
      cmdlets: (at) => [`Update-ClusterFunctionalLevel ${at} -Force`],
    }),
  updateStoragePool: ({ tables }, { cluster }) => {
    const at = `-CimSession ${quoted(nameIn(tables.clusters, cluster))}`;
    const line = `Get-StoragePool -IsPrimordial $false ${at} | Update-StoragePool -Confirm:$false`;
    return [{ shell: 'powerShell', on: null, lines: [line] }];
  },
} satisfies { [N in CommandName]?: ScriptWriter<N> };
