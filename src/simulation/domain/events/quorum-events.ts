/** Events about votes and the witness. */
import type { SimEventInfo } from '../events.ts';

export const quorumEvents = {
  // quorum
  //
  quorumKept: {
    area: 'quorum',
    level: 'info',
    text: '{side} kept quorum: {votes} of {total|vote|votes}, {need} needed',
  },
  //
  quorumLost: {
    area: 'quorum',
    level: 'critical',
    text: '{side} lost quorum: {votes} of {total|vote|votes}, {need} needed; the cluster service is stopping',
    event: { id: 1177, log: 'System' },
  },
  //
  arbitrationStarted: {
    area: 'quorum',
    level: 'warning',
    text: 'a node of {cluster} is arbitrating for the {witness}: its side has {votes} of {total|vote|votes} without it, {need} needed',
  },
  //
  arbitrationWon: {
    area: 'quorum',
    level: 'info',
    text: '{cluster} won the {witness} and its vote',
  },
  //
  arbitrationLost: {
    area: 'quorum',
    level: 'critical',
    text: 'arbitration for the witness disk failed: {reason}',
  },
  //
  shareArbitrationLost: {
    area: 'quorum',
    level: 'critical',
    text: 'arbitration for the file share witness failed: {reason}',
    event: { id: 1564, log: 'System' },
  },
  //
  formFailed: {
    area: 'quorum',
    level: 'error',
    text: '{cluster} could not form: the {witness} is needed but cannot be reached',
    event: { id: 1573, log: 'System' },
  },
  //
  witnessDefended: {
    area: 'quorum',
    level: 'info',
    text: '{node} owns the {witness} and kept its {hold}',
  },
  //
  witnessLost: {
    area: 'quorum',
    level: 'warning',
    text: 'the witness disk became unavailable on {node} and lost its vote',
    event: { id: 1558, log: 'System' },
  },
  //
  shareWitnessLost: {
    area: 'quorum',
    level: 'warning',
    text: 'the file share witness did not respond to {node} and lost its vote',
    event: { id: 1562, log: 'System' },
  },
  // F-14
  shareWitnessNotOnline: {
    area: 'quorum',
    level: 'error',
    text: 'the file share witness could not be brought online on {node}',
    event: { id: 1563, log: 'System' },
  },
  //
  witnessRetried: {
    area: 'quorum',
    level: 'info',
    text: 'the cluster is trying to bring the {witness} online again on {node}',
  },
  // F-14
  deathTimerStarted: {
    area: 'quorum',
    level: 'critical',
    text: '{cluster} lost its only vote: the cluster service will stop on every node in {seconds} s unless the witness disk comes online again',
  },
  shareUnreachable: { area: 'quorum', level: 'error', text: 'the file share {share} stopped responding' },
  shareReachable: { area: 'quorum', level: 'info', text: 'the file share {share} is responding again' },
  //
  witnessClaimed: {
    area: 'quorum',
    level: 'info',
    text: 'the {witness} came online on {node} and has its vote{again}',
  },
  // R-1321
  witnessReady: {
    area: 'quorum',
    level: 'info',
    text: 'the {witness} came online on {node}',
  },
  //
  quorumChanged: {
    area: 'quorum',
    level: 'warning',
    text: 'the quorum configuration of {cluster} was changed to {model} ({witness}): {need} of {total|vote|votes} needed',
  },
  //
  quorumAdvised: {
    area: 'quorum',
    level: 'info',
    text: '{cluster} has {nodes|node|nodes} and uses {model}: {better} is recommended, but the cluster does not switch automatically',
  },
  //
  shareOnNode: {
    area: 'quorum',
    level: 'error',
    text: 'the file share witness {share} of {cluster} is on {node}, a node of the same cluster: if that node fails, both votes are lost',
    event: { id: 1559, log: 'System' },
  },
  //
  quorumForced: {
    area: 'quorum',
    level: 'warning',
    text: 'the cluster service on {node} started with forced quorum (/fq): the node will form {cluster} alone in {seconds} s',
  },
  //
  clusterForced: {
    area: 'quorum',
    level: 'info',
    text: '{cluster} is running with forced quorum on {node}: {votes} of {total|vote|votes}, and quorum is not checked',
    event: { id: 1061, log: 'System' },
  },
  //
  quorumNotEvaluated: {
    area: 'quorum',
    level: 'warning',
    text: '{cluster} is running with forced quorum: {votes} of {total|vote|votes}, {need} needed, and quorum is not checked',
  },
  //
  forcedEnded: {
    area: 'quorum',
    level: 'info',
    text: '{cluster} has {votes} of {total|vote|votes} ({need} needed) and is no longer running with forced quorum',
  },
  // F-40
  forcedDiskDefended: {
    area: 'disk',
    level: 'error',
    text: '{lun} could not be brought online on {node}: {owner} has quorum and defended the disk',
    event: { id: 1069, log: 'System' },
  },
  //
  forcedStops: {
    area: 'node',
    level: 'critical',
    text: '{node} was running with forced quorum and found nodes that have quorum: its cluster service is stopping',
    event: { id: 1073, log: 'System' },
  },
  //
  databaseStale: {
    area: 'node',
    level: 'critical',
    text: 'the cluster service on {node} did not start: the file share witness shows that the cluster database on the node is out of date',
    event: { id: 1561, log: 'System' },
  },
  //
  databaseRead: {
    area: 'quorum',
    level: 'info',
    text: '{node} read a newer cluster database of {cluster} from the witness disk',
  },
  //
  changesLost: {
    area: 'quorum',
    level: 'warning',
    text: '{cluster} now uses the older cluster database of {node}, and later changes were lost: {what}; only {others} had received them',
  },
  //
  witnessNotUpdated: {
    area: 'quorum',
    level: 'error',
    text: 'the configuration changes of {cluster} could not be written to its witness',
    event: { id: 1557, log: 'System' },
  },
  diskAvailable: {
    area: 'disk',
    level: 'info',
    text: '{lun} is no longer the witness disk and was moved to Available Storage',
  },
  //
  clusterDown: {
    area: 'quorum',
    level: 'critical',
    text: '{cluster} is down: no node has quorum, and all its services and applications are offline',
  },
  //
  clusterForming: {
    area: 'quorum',
    level: 'info',
    text: '{node} is forming {cluster} with {votes} of {total|vote|votes}, {need} needed',
  },
  //
  clusterFormed: {
    area: 'quorum',
    level: 'info',
    text: '{cluster} was formed',
    event: { id: 1061, log: 'System' },
  },
} as const satisfies Record<string, SimEventInfo>;
