/** The cmdlets of a rolling upgrade. */
import { offerText } from '../../simulation/domain/forecasts/offers.ts';
import { refusalText } from '../../simulation/domain/refusals.ts';
import { reasonAndNext } from '../../simulation/domain/refusals/refusal-info.ts';
import { INSTALL_MINUTES } from '../../simulation/domain/versions/rolling-upgrade.ts';
import type { Connection } from '../connection/connection.ts';
import { cmdlet } from '../connection/definitions.ts';
import { needsAnywhere } from '../connection/versions.ts';
import { clusterItem, invalidClusterArgument, MODULE, type ClusterCall, type ClusterItem } from './items.ts';
import { Cluster, Force, piped } from './parameters.ts';
import { clusterIn, hostNamed } from './scope.ts';
import { CLUSTER } from './types/cluster.ts';
import type { UpgradeSubject } from '../../simulation/domain/hosts/preparations.ts';
import { runningDrill } from '../programs/ping.ts';

/** Throws the refusal that the update of the level would get, so that -WhatIf tells whether the cluster is ready. */
const checkReady = async (c: Connection, { id }: ClusterItem): Promise<void> => {
  const { items } = await c.read('verdicts', { query: { offer: [offerText('updateFunctionalLevel', id)] } });
  const [{ refusal }] = items;
  if (refusal) throw invalidClusterArgument(reasonAndNext(refusalText(refusal)));
};

/** Comes before the question and before -WhatIf ends the cmdlet, so that both show what is missing. */
const warnOfPreparations = async (call: ClusterCall, { cluster, host }: UpgradeSubject): Promise<void> => {
  // A drill hides the preparations, because they would name a node that has failed.
  if (await runningDrill(call.context)) return;
  const { items } = await call.context.read('upgradePreparations', { params: { cluster }, query: { host } });
  for (const { problem, isRequired } of items) if (problem && !isRequired) await call.warning(problem);
};

const updateLevel = cmdlet({
  name: 'Update-ClusterFunctionalLevel',
  module: MODULE,
  summary: 'Ends mixed mode for good, once all nodes are upgraded and Up. With -WhatIf, it only checks that.',
  example: 'Update-ClusterFunctionalLevel -WhatIf',
  parameters: { Cluster, Force, InputObject: piped() },
  changes: true,
  outputs: [CLUSTER],
  requires: (_, c) => needsAnywhere(c, 'Update-ClusterFunctionalLevel', 'versionUpgrades'),
  run: async (args, call) => {
    const c = call.context;
    const of = await clusterIn(call, args);
    await checkReady(c, of);
    await warnOfPreparations(call, { cluster: of.id });
    if (!(await call.shouldProcess(of.name))) return;
    const question = `Update the functional level of ${of.name}? No node with the older version can join afterward.`;
    if (!args.Force && !(await call.shouldContinue(question))) return;
    await c.run('updateFunctionalLevel', { cluster: of.id });
    await call.write(CLUSTER.of(clusterItem(c, (await c.table('clusters')).get(of.id)!)));
  },
});

const startSetup = cmdlet({
  name: 'Start-LabSetup',
  module: 'FailoverLab',
  summary:
    'Upgrades Windows on a drained node or an empty host, as setup.exe does. It exists only in Failover Lab.',
  example: 'Start-LabSetup HVNODE02 -Wait',
  parameters: {
    ComputerName: { type: 'string', position: 0, mandatory: true, completes: 'hosts' },
    Minutes: {
      type: 'integer',
      range: INSTALL_MINUTES.range,
      help: `How long Setup takes. Default: ${INSTALL_MINUTES.defaultValue}.`,
    },
    Wait: {
      type: 'switch',
      help: 'Waits until Windows runs again. The node joins its cluster a little later.',
    },
  },
  changes: true,
  outputs: [],
  run: async ({ ComputerName, Minutes = INSTALL_MINUTES.defaultValue, Wait }, call) => {
    const c = call.context;
    const host = await hostNamed(c, ComputerName);
    if (host.cluster) await warnOfPreparations(call, { cluster: host.cluster, host: host.id });
    if (!(await call.shouldProcess(host.name))) return;
    const fields = { host: host.id, installMinutes: Minutes };
    await (Wait ? c.run('upgradeHost', fields) : c.act('upgradeHost', fields));
  },
});

export const UPGRADE_CMDLETS = [updateLevel, startSetup];
