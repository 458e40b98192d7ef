/**
 * Importing this file gives every engine the rules of Hyper-V Replica. The simulation's worker does so only for a datacenter
 * that has replicas or is about to get one; `engine.ts` always does.
 */
import { optionalParts } from './build.ts';
import { addReplicas } from './manage/replica/build.ts';
import { UPDATE_RULE, updateReplicas, requestUpdate, spoilLogs } from './manage/replica/update.ts';
import { stopWithError } from './manage/replica/stages.ts';
import { addRules } from './wiring/lazy-rules.ts';
import { arrayEmptied, sendLastCycle } from './manage/replica/destroyed.ts';

addRules({
  [UPDATE_RULE]: updateReplicas,
  'replicas.arrayEmptied': arrayEmptied,
  'replicas.hear': requestUpdate,
  'replicas.lastCycle': sendLastCycle,
  'replicas.spoil': spoilLogs,
  'replicas.stop': stopWithError,
});
optionalParts.replicas = addReplicas;
