/**
 * Computes the cost of outages in the reference datacenter from its trace, in small time steps, independently of the
 * cost model.
 */
import { CURVES, multiplierAt } from '../../simulation/domain/load/curves.ts';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import { DAY, HOUR, MINUTE } from '../../simulation/domain/units.ts';
import { outagesInTrace } from '../../simulation/what-if/testing/trace-downtime.ts';

const STEP_MS = 100;

/** Listed in dependency order. The external domain controller is never down, so the directory can only be slow. */
const SERVICES: { name: string; vms: string[]; people?: number; sales?: number; needs?: [string, number] }[] =
  [
    { name: 'Directory', vms: ['DC01', 'DC02', 'outside'], people: 200 * 0.05 },
    { name: 'Mail', vms: ['EX01'], people: 180 * 0.1 },
    { name: 'Files', vms: ['FS01'], people: 120 * 0.25 },
    { name: 'Order database', vms: ['SQL01'] },
    { name: 'Shop database', vms: ['SQL02'] },
    { name: 'Intranet', vms: ['SP01'], people: 40 * 0.1, needs: ['Order database', MINUTE] },
    {
      name: 'Order processing',
      vms: ['APP01', 'APP02'],
      people: 60 * 0.6,
      needs: ['Order database', MINUTE],
    },
    { name: 'Web shop', vms: ['WEB01', 'WEB02', 'WEB03'], sales: 1, needs: ['Shop database', MINUTE] },
    { name: 'Shop pictures', vms: ['STATIC01'], sales: 0.4 },
    { name: 'Till import', vms: ['LGY01'], people: 5 * 0.5, needs: ['Files', 0] },
    { name: 'Web proxy', vms: ['LNX01'], people: 150 * 0.05 },
    { name: 'Desktop', vms: ['VDI01'], people: 1 },
  ];

/** Slowness is not in the trace, so the caller supplies `isSlow`. */
export const costByHand = (file: Scenario, isSlow: (service: string, at: number) => boolean): number => {
  const outages = new Map(outagesInTrace(file, file.untilMs).map((one) => [one.name, one.outages]));
  const frozenFrom =
    file.orders.find((it) => it.do === 'injectFault' && it.fault === 'arrayDown')?.at ?? Infinity;
  const isDown = (vm: string, at: number) => {
    const own = outages.get(`VM-${vm}`) ?? [];
    // Without its array, a machine is frozen until it fails. The trace has no event for that.
    const isFrozen =
      vm !== 'outside' && frozenFrom <= at && !own.some(({ from }) => frozenFrom <= from && from <= at);
    return isFrozen || own.some(({ from, to }) => from <= at && at < (to ?? Infinity));
  };
  const start = Date.parse(`${file.startsAt}Z`);
  const last = new Map<string, { from: number; to: number }>();
  let sum = 0;
  for (let at = STEP_MS / 2; at < file.untilMs; at += STEP_MS) {
    let [working, selling] = [1, 1];
    for (const { name, vms, people = 0, sales = 0, needs } of SERVICES) {
      const needed = needs && last.get(needs[0]);
      const waits = needed && at - needed.to <= (needed.to - needed.from >= MINUTE ? needs[1] : 0);
      const isUnavailable = waits || vms.every((vm) => isDown(vm, at));
      if (isUnavailable)
        last.set(name, { from: last.get(name)?.to === at - STEP_MS ? last.get(name)!.from : at, to: at });
      const lost = isUnavailable ? 1 : isSlow(name, at) ? 0.5 : 0;
      working *= 1 - (lost * people) / 200;
      selling *= 1 - lost * sales;
    }
    const isWeekend = new Date(start + at).getUTCDay() % 6 === 0;
    const curve = (key: 'office' | 'shop') =>
      multiplierAt(key, (start + at) % DAY) * (isWeekend ? CURVES[key].weekend : 1);
    const work = (200 * 27.07 * (1 - working) * curve('office')) / 2.2;
    sum += ((work + 2_000 * 0.6 * 0.35 * (1 - selling) * curve('shop')) * STEP_MS) / HOUR;
  }
  return sum;
};
