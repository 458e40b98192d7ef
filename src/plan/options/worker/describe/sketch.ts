/** Lists the hosts, the shared storage and the stores of an option by site, each as owned or to buy. */
import type { HostSize } from '../../../../simulation/domain/business-figures/designs.ts';
import type { Baseline } from '../../../bill/worker/baseline.ts';
import { coresIn } from '../../../bill/worker/hardware-lines.ts';
import { formatCount } from '../../../../lib/format/format.ts';
import type { OptionContext } from './context.ts';
import type { OptionSketch, SketchHost, SketchStore } from '../../model/option.ts';
import { hostSizesOf } from '../../../bill/worker/bill-input.ts';
import type { ScenarioHost, ScenarioArray } from '../../../../simulation/domain/scenario.ts';
import { type ScenarioStore, storesOf } from '../../../../simulation/domain/backup/stores.ts';
import { storeKindOf, isStoreOf } from '../../../../simulation/domain/backup/store-kinds.ts';
import { mainSiteOf } from '../../../../simulation/what-if/changes/backups.ts';

const sizeText = (host: HostSize, { pricing }: Baseline): string =>
  `${coresIn(host, pricing)} cores and ${formatCount(host.ramGB)} GB`;

export const optionSketchOf = ({
  setup,
  today,
  design,
  owned,
  kept,
  baseline,
}: OptionContext): OptionSketch => {
  const sizes = new Map(hostSizesOf(design).map((it) => [it.name, it]));
  const [machines, replicas] = [
    Map.groupBy(setup.vms, ({ on }) => on),
    Map.groupBy(setup.vms, ({ replica }) => replica?.to),
  ];
  const hostOf = ({ name, ramMB }: ScenarioHost): SketchHost | [] =>
    sizes.has(name)
      ? {
          name,
          size: sizeText(sizes.get(name)!, baseline),
          machines: machines.get(name)?.length ?? 0,
          replicas: replicas.get(name)?.length ?? 0,
          isNew: !kept.has(name),
          addedGB: Math.max(0, Math.round((ramMB - (kept.get(name)?.ramMB ?? ramMB)) / 1_024)),
        }
      : [];
  const arrayOf = ({ name, pool }: ScenarioArray): SketchStore | [] => {
    const priced = design.arrays.find((it) => it.name === name);
    const isOwned = owned?.arrays.some((it) => it.name === name && it.model === priced?.model);
    return priced ? { name, kind: pool ? 'pool' : 'array', isNew: !isOwned } : [];
  };
  const storeOf = (store: ScenarioStore): SketchStore => ({
    name: store.name,
    kind: storeKindOf(store),
    isNew: !isStoreOf(baseline.owned && today, store),
  });
  const [main, stores] = [mainSiteOf(setup), storesOf(setup)];
  const names = [main, ...(setup.sites ?? []).flatMap(({ name }) => (name === main ? [] : name))];
  const isIn = (name: string | undefined) => (part: { site?: string | undefined }) =>
    (part.site ?? main) === name;
  return {
    sites: names.map((name) => ({
      name: name ?? '',
      hosts: setup.hosts.filter(isIn(name)).flatMap(hostOf),
      stores: [
        ...setup.arrays.filter(isIn(name)).flatMap(arrayOf),
        ...stores.filter((it) => !it.outside && isIn(name)(it)).map(storeOf),
      ],
    })),
    outside: stores.filter(({ outside }) => outside).map(storeOf),
  };
};
