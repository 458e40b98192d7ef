/** What Continuity calculates in a worker. */
import { fileOf } from '../../../simulation/replay/play/failures/course.ts';
import { continuityOf } from './table.ts';

export const continuityTasks = { continuityOf, fileOf };

export type ContinuityTasks = typeof continuityTasks;
