/** How long the ratings of 400 hosts, the charts of load and other queries take. */
import type { VmId } from '../src/simulation/domain/ids.ts';
import { HOUR } from '../src/simulation/domain/units.ts';
import { answer } from '../src/simulation/engine/answers/queries.ts';
import { ENGINE_MEASURES } from './engine-measures.ts';
import { benchEngine, playEngine } from './play-engine.ts';
import { queryRows } from './query-rows.ts';
import { median, msOf, type Row } from './row.ts';

const SIZE = { hosts: 400, vms: 8_000 };

const timedRow = (what: string, must: number | null, rounds: number, work: () => unknown): Row => {
  const times = Array.from({ length: rounds }, () => msOf(work));
  return {
    what,
    value: median(times),
    unit: 'ms',
    better: 'less',
    must,
    goal: must && must / 4,
    how: `median of ${rounds} after a day of churn; the first took ${times[0].toFixed(0)} ms`,
  };
};

export const placementRows = async (quick: boolean): Promise<Row[]> => {
  const engine = benchEngine(SIZE);
  playEngine(engine, SIZE, 24 * HOUR);
  const rounds = quick ? 1 : 7;
  const planned = { ramMB: 2_048, vcpus: 2, diskMB: 40_960, highlyAvailable: true };
  const many: VmId[] = [1, 2, 3, 4].flatMap((n) => engine.world.hosts[`host:${n}`].vms);
  return [
    timedRow('ratings of 400 hosts for a new VM', 100, rounds, () => answer(engine, 'ratings', { planned })),
    timedRow('ratings of 400 hosts for an existing VM', 100, rounds, () =>
      answer(engine, 'ratings', { vms: ['vm:1'], among: 'datacenter' }),
    ),
    timedRow(`spreading ${many.length} VMs over 16 nodes`, null, rounds, () =>
      answer(engine, 'ratings', { vms: many }),
    ),
    ...(['vm:1', 'host:1', 'lun:2'] as const).map((of) =>
      timedRow(`chart of a month for ${of}`, 200, rounds, () =>
        answer(engine, 'loadHistory', { of, period: 'month' }),
      ),
    ),
    timedRow('chart of a year for host:1', null, rounds, () =>
      answer(engine, 'loadHistory', { of: 'host:1', period: 'year' }),
    ),
    ...ENGINE_MEASURES.cost(),
    ...(quick ? [] : queryRows()),
  ];
};
