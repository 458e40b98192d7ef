/** The parts of a beat that the talks about Options and Risks both write. */
import type { TimedAction } from '../../simulation/domain/scenario.ts';
import type { SimMs } from '../../simulation/domain/units.ts';
import { actionIn } from '../../simulation/scenario/to-file.ts';
import type { StoryInput } from './schema.ts';

type Beat = StoryInput['beats'][number];
export type Playback = Pick<Beat, 'orders' | 'skip' | 'until' | 'hold' | 'pace' | 'expect'>;

/** The schema of stories takes the actions of datacenter files, for which `actionIn` has no narrower type. */
export const written = (actions: readonly TimedAction[], from: SimMs) =>
  actions.map((action) => actionIn({ ...action, at: action.at - from })) as Beat['orders'];

/** A condition that always holds, because these beats end by the clock. */
export const AT_ONCE: Beat['until'] = [{ all: true, hostsOn: '>=0' }];
