/**
 * The lazily loaded parts of the Map: what moves, and what only some designs and faults have. The layout reserves their
 * space, so nothing jumps when they load.
 */
export { atDeadHosts, flowOf } from '../../view-models/flow/flow.ts';
export { awaitedIn } from '../../view-models/flow/places.ts';
export { memoryLabels } from './drawing/memory.ts';
export { Movement } from './movement.tsx';
export { InServer } from './pool.tsx';
export { Between } from './sites.tsx';
export { Stores } from './stores.tsx';
export { SpareLanes } from './spare-lanes.tsx';
