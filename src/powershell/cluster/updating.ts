/** Cluster-Aware Updating. */
import { guidOf } from '../../simulation/domain/text/guid.ts';
import { cmdlet, objectType } from '../connection/definitions.ts';
import { needs, needsAnywhere } from '../connection/versions.ts';
import { toText } from '../language/convert.ts';
import { NotSimulated } from '../language/errors.ts';
import { DateTime } from '../language/values.ts';
import { invalidClusterArgument, runningCluster } from './items.ts';
import { Cluster, Force } from './parameters.ts';
import { clusterIn } from './scope.ts';

const MODULE = 'ClusterAwareUpdating';
const PLUG_IN = 'Microsoft.WindowsUpdatePlugin';

const FIXED_LIMIT = {
  type: 'integer',
  help: 'Has no effect: a node is retried 3 times, and up to a third of the nodes may fail.',
} as const;

const ON_CLUSTER = {
  ClusterName: { ...Cluster, position: 0 },
  Credential: { type: 'any', help: 'Not checked.' },
} as const;

function checkPlugIns({ CauPluginName = [] }: { CauPluginName?: readonly string[] | undefined }): void {
  const other = CauPluginName.find((it) => it.toLowerCase() !== PLUG_IN.toLowerCase());
  if (other !== undefined)
    throw new NotSimulated(`The plug-in ${other} is not simulated. Only ${PLUG_IN} is.`);
}

const invokeCauRun = cmdlet({
  name: 'Invoke-CauRun',
  module: MODULE,
  summary: 'Installs updates on one node after another, each of which is drained and restarted.',
  example: 'Invoke-CauRun -ClusterName HVCLUSTER01 -Force',
  parameters: {
    ...ON_CLUSTER,
    CauPluginName: { type: 'string', list: true, help: `Only ${PLUG_IN} is simulated.` },
    MaxFailedNodes: FIXED_LIMIT,
    MaxRetriesPerNode: FIXED_LIMIT,
    EnableFirewallRules: { type: 'switch', help: 'Always applies.' },
    CauPluginArguments: {
      type: 'hashtable',
      help: "With IncludeRecommendedUpdates = 'True', all updates; otherwise up to the next one that needs a restart.",
    },
    FailbackMode: { type: 'string', values: ['Immediate', 'NoFailback'] },
    RequireAllNodesOnline: { type: 'switch', help: 'The run does not start while a node is down.' },
    Force,
  },

  check: checkPlugIns,
  changes: true,
  outputs: [],
  requires: (_, c) => needsAnywhere(c, 'Invoke-CauRun', 'clusterAwareUpdating'),
  run: async ({ ClusterName, CauPluginArguments, FailbackMode, Force: isForced, ...args }, call) => {
    const of = await clusterIn(call, { Cluster: ClusterName });
    needs('Invoke-CauRun', 'clusterAwareUpdating', of);
    checkPlugIns(args);
    let isAll = false;
    for (const { key, value } of CauPluginArguments?.entries() ?? []) {
      if (toText(key).toLowerCase() !== 'includerecommendedupdates')
        throw new NotSimulated(`The plug-in argument ${toText(key)} is not simulated.`);
      isAll = toText(value).toLowerCase() === 'true';
    }
    const nodes = args.RequireAllNodesOnline ? await call.context.list('nodes') : [];
    const down = nodes.find(({ cluster, phase }) => cluster === of.id && phase.kind !== 'active');
    if (down) throw invalidClusterArgument(`${down.name} is not online.`);
    if (!(await call.shouldProcess(of.name))) return;
    if (!isForced && !(await call.shouldContinue(`Update and restart the nodes of ${of.name}?`))) return;
    await call.context.run('updateCluster', {
      cluster: of.id,
      updates: isAll ? 'all' : 'next',
      afterward: FailbackMode === 'NoFailback' ? 'stay' : 'spread',
    });
  },
});

const CAU_RUN = objectType<{ job: string; started: DateTime }>({
  name: 'Microsoft.ClusterAwareUpdating.CauRun',
  module: MODULE,
  properties: { RunId: ({ job }) => guidOf(job), RunStartTime: ({ started }) => started },
  list: ['RunId', 'RunStartTime'],
});

const getCauRun = cmdlet({
  name: 'Get-CauRun',
  module: MODULE,
  summary: 'Gets the updating run that is in progress. Without one, it returns RunNotInProgress.',
  example: 'Get-CauRun -ClusterName HVCLUSTER01',
  parameters: ON_CLUSTER,
  requires: (_, c) => needsAnywhere(c, 'Get-CauRun', 'clusterAwareUpdating'),
  run: async ({ ClusterName }, call) => {
    const c = call.context;
    const of = await clusterIn(call, { Cluster: ClusterName });
    needs('Get-CauRun', 'clusterAwareUpdating', of);
    await runningCluster(c, of);
    const job = (await c.list('jobs')).find(
      ({ kind, state, cluster }) => kind === 'updateCluster' && state === 'running' && cluster === of.id,
    );
    return job
      ? CAU_RUN.of({ job: job.id, started: new DateTime(await c.date(job.startedAt)) })
      : 'RunNotInProgress';
  },
});

const NO_SCHEDULE = 'No simulated cluster updates itself on a schedule.';

/** Microsoft's procedure for a rolling upgrade begins and ends with these. Neither stops a run that is in progress. */
const selfUpdating = (verb: 'Disable' | 'Enable') => {
  const name = `${verb}-CauClusterRole`;
  return cmdlet({
    name,
    module: MODULE,
    summary: `Has no effect. ${NO_SCHEDULE}`,
    example: `${name} -ClusterName HVCLUSTER01 -Force`,
    parameters: { ...ON_CLUSTER, Force },
    changes: true,
    outputs: [],
    requires: (_, c) => needsAnywhere(c, name, 'clusterAwareUpdating'),
    run: async ({ ClusterName }, call) => {
      const of = await clusterIn(call, { Cluster: ClusterName });
      needs(name, 'clusterAwareUpdating', of);
      await runningCluster(call.context, of);
      if (await call.shouldProcess(of.name)) await call.warning(`${name} has no effect here. ${NO_SCHEDULE}`);
    },
  });
};

export const UPDATING_CMDLETS = [invokeCauRun, getCauRun, selfUpdating('Disable'), selfUpdating('Enable')];
