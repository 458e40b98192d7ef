/**
 * Importing this file gives every engine the rules of Storage Spaces Direct. The simulation's worker does so only for a
 * datacenter that has a pool; `engine.ts` always does.
 */
import { updatePools, continuePool } from './manage/pools/update.ts';
import { addRules } from './wiring/lazy-rules.ts';

addRules({ 'pools.follow': updatePools, 'pools.goOn': continuePool });
