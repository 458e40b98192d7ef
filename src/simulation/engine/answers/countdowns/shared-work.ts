/** Predicts the end times of tasks that share one link, with max-min fair sharing like all flows. */
import { flowDone } from '../../../domain/machines/vm-status.ts';
import type { Flow } from '../../../domain/records/virtual-machines.ts';
import type { SimMs } from '../../../domain/units.ts';

/** `cap`: the most work that the task can do alone in a millisecond. */
export type SharedTask = { from: SimMs; work: number; cap: number };

export const restOf = (flow: Flow, now: SimMs): SharedTask => ({
  from: now,
  work: flow.total - flowDone(flow, now),
  cap: flow.cap,
});

/** Returns the end of each task, in the order of the tasks. */
export const taskEndsOf = (tasks: readonly SharedTask[], capacity: number): SimMs[] => {
  const ends = tasks.map(() => Infinity);
  let open = tasks.map((task, i) => ({ ...task, i, rate: 0 })).toSorted((a, b) => a.cap - b.cap);
  let now = 0;
  while (open.length > 0 && now < Infinity) {
    const active = open.filter(({ from }) => from <= now);
    let free = capacity;
    for (const [n, task] of active.entries()) {
      task.rate = Math.min(task.cap, free / (active.length - n));
      free -= task.rate;
    }
    const changes = open.map(({ from, work, rate }) => (from > now ? from : now + work / rate));
    const next = Math.min(...changes);
    for (const [n, task] of open.entries()) {
      task.work -= task.rate * (next - now);
      if (task.from <= now && changes[n] === next) ends[task.i] = next;
    }
    open = open.filter(({ i }) => ends[i] === Infinity);
    now = next;
  }
  return ends;
};
