/**
 * The facts of an import whose files are gone, as in a shared datacenter or one of an earlier release. They follow from
 * its assumptions. Each can be confirmed, and those that need no new placement of the machines can be corrected.
 */
import {
  type FactKind,
  type FactRow,
  FACTS,
  memoryUseFor,
  rowOf,
  SETTLED_BY,
} from '../../../inventory-facts/model/catalog.ts';
import type { Answers, FigureFact, OpenFact, OptionFact } from '../../../inventory-facts/model/fact.ts';
import type { Assumption } from '../../../../simulation/domain/import/assumptions.ts';
import { coresOf, MIN_VMWARE_CORES } from '../../../../simulation/domain/business-figures/core-licenses.ts';
import type { NotApplicable } from '../../../../simulation/domain/replay/comparison.ts';
import type { Fix } from '../../../../simulation/domain/replay/applied-change.ts';
import type { Scenario } from '../../../../simulation/domain/scenario.ts';
import { sumOf } from '../../../../lib/format/numbers.ts';
import { revised } from '../../../risks/worker/fixes.ts';
import { assumptionsOf } from '../../../../simulation/domain/import/findings.ts';

const IMPORT_AGAIN = 'If not, import the files again with the right answer.';

const UNANSWERED = { suggestion: 'unknown', value: 'unknown' };

const shows = ({ evidence = [] }: Scenario, wanted: string) => evidence.some(({ topic }) => topic === wanted);

/** Of these topics, a fact settles only the `count` of machines. */
const isCounted = ({ topic }: Assumption): boolean => topic === 'hardware' || topic === 'boot-times';

const openIn = (file: Scenario, wanted: string): Assumption[] =>
  assumptionsOf(file).filter(
    (it) => !it.answered && SETTLED_BY.get(it.topic)?.kind === wanted && (!isCounted(it) || it.count),
  );

/** The values that mean Yes and No, as the review has them. */
const yesAndNo = ({ isYesOrNo, plausible, options = [] }: FactRow): string[] =>
  isYesOrNo ? (plausible?.map(String) ?? options.flatMap(([it]) => (it === 'unknown' ? [] : it))) : ['yes'];

const textsOf = (key: FactKind) => {
  const { label, question, because = 'The files did not show it.' }: FactRow = FACTS[key];
  return { key, label, question, because, origin: 'assumed' } as const;
};

const confirmationOf = (kind: FactKind, [first]: readonly Assumption[]): OptionFact => {
  const { row, asks, takesNo } = SETTLED_BY.get(first.topic)!;
  const all = yesAndNo(row);
  const plausible = all.slice(0, takesNo ? 2 : 1);
  const hasOthers = row.isYesOrNo ? all.length > plausible.length : row.plausible?.length !== 1;
  return {
    ...textsOf(kind),
    ...(!row.isYesOrNo && { question: asks!(first), label: asks!(first) }),
    options: [
      ['unknown', 'Not known'],
      // Beside a label such as "Sites", a bare Yes could mean either.
      ...plausible.map(
        (it) => (row.isYesOrNo && row.options?.find(([value]) => value === it)) || ([it, 'Yes'] as const),
      ),
    ],
    ...UNANSWERED,
    plausible,
    ...((hasOthers || row.ifWrong) && { ifWrong: IMPORT_AGAIN }),
  };
};

const figureOf = (
  kind: 'load' | 'sockets' | 'memory-use',
  { suggestion, plausible }: Pick<FigureFact, 'suggestion' | 'plausible'>,
): FigureFact => ({ ...textsOf(kind), ...FACTS[kind].figure, suggestion, plausible, value: suggestion });

/** Returns the clusters on VMware whose memory in use is unknown, with their running hosts. */
const unmeasuredIn = (file: Scenario) =>
  (file.evidence ?? []).flatMap((today) => {
    const cluster = file.clusters.find(({ name }) => name === today.cluster);
    if (today.topic !== 'vmware' || today.neededMB !== undefined || !cluster) return [];
    const hosts = file.hosts.filter(
      (it) => cluster.nodes.includes(it.name) && it.power === 'on' && !it.paused,
    );
    const machines = file.vms.filter((it) => cluster.nodes.includes(it.on) && it.state === 'running');
    const [hostMB, assignedMB] = [hosts, machines].map((all) =>
      sumOf<{ ramMB: number }>(all, (it) => it.ramMB),
    );
    return hostMB > 0 ? { today, hosts, hostMB, assignedMB } : [];
  });

const withoutSockets = (file: Scenario) =>
  shows(file, 'vmware')
    ? file.hosts.filter(
        ({ cpu, logicalCpus }) =>
          !cpu.sockets && cpu.threadsPerCore && coresOf({ logicalCpus, ...cpu }) < MIN_VMWARE_CORES,
      )
    : [];

export const answerableWithoutFiles = (file: Scenario): OpenFact[] => {
  const unmeasured = unmeasuredIn(file);
  const share = sumOf(unmeasured, (it) => it.assignedMB) / sumOf(unmeasured, (it) => it.hostMB);
  const hasHosts = shows(file, 'vmware') || file.evidence?.some(({ checked }) => checked?.includes('memory'));
  const assumed = (Object.keys(FACTS) as FactKind[]).flatMap((kind): OpenFact | [] => {
    const open = openIn(file, kind);
    if (rowOf(kind)!.clearsDoubt && shows(file, kind))
      return { ...textsOf(kind), ...UNANSWERED, options: FACTS.rules.options, plausible: ['yes'] };
    if (open.length === 0 || !('condition' in FACTS[kind]) || (kind === 'hosts' && !hasHosts)) return [];
    return kind === 'load' ? figureOf(kind, FACTS.load) : confirmationOf(kind, open);
  });
  const platform: OptionFact = {
    ...textsOf('platform'),
    options: [['unknown', 'Not known']],
    ...UNANSWERED,
    plausible: [],
    ifWrong: 'Import the files again with the answer.',
  };
  return [
    ...assumed,
    ...(shows(file, 'other-platform') && !shows(file, 'proxmox') ? [platform] : []),
    ...(withoutSockets(file).length > 0 ? [figureOf('sockets', FACTS.sockets)] : []),
    ...(unmeasured.length > 0 ? [figureOf('memory-use', memoryUseFor(share))] : []),
  ];
};

/** What an answer changes in the file, where confirming an assumption is not enough. */
const EDITS: Partial<Record<string, (file: Scenario, amount: number) => void>> = {
  load: (file, cpuPercent) => {
    for (const vm of file.vms) if (vm.load && vm.load.processors === undefined) vm.load = { cpuPercent };
    for (const it of openIn(file, 'load')) Object.assign(it, { count: cpuPercent, answered: true });
  },
  sockets: (file, sockets) => {
    for (const { cpu } of withoutSockets(file)) cpu.sockets = sockets;
  },
  'memory-use': (file, percent) => {
    for (const { today, hosts, hostMB } of unmeasuredIn(file)) {
      today.neededMB = Math.round((hostMB * percent) / 100);
      today.hasMB = hostMB - Math.max(...hosts.map(({ ramMB }) => ramMB));
    }
  },
  'disk-size': (file) => openIn(file, 'disk-size').forEach((it) => (it.count = 0)),
  guest: (file) => openIn(file, 'guest').forEach((it) => (it.count = 0)),
};

/** Returns the file with the answers. Those that Risks also takes are noted among its applied changes. */
export const answeredWithoutFiles = (original: Scenario, answers: Answers): Scenario | NotApplicable => {
  const given = Object.entries(answers).filter(([key, value]) => key in FACTS && value !== 'unknown');
  const fixes = given.flatMap(([key, value]) =>
    (EDITS[key] ? [] : openIn(original, key)).map((assumption): Fix => ({
      kind: 'answer',
      assumption,
      isYes: value === yesAndNo(FACTS[key as FactKind])[0],
    })),
  );
  const change = { repairs: false, changes: [], fixes };
  const file = revised(original, change);
  if ('reason' in file) return file;
  if (file.evidence)
    file.evidence = file.evidence.filter(
      ({ topic }) => !(rowOf(topic)?.clearsDoubt && answers[topic] === 'yes'),
    );
  for (const [key, value] of given) EDITS[key]?.(file, Number(value));
  return fixes.length > 0 ? { ...file, applied: [...(original.applied ?? []), change] } : file;
};

/** Counts the answers that were given in Risks, which the choices of the import do not have. */
export const withAppliedAnswers = (imported: OpenFact, file: Scenario): OpenFact => {
  const kind = imported.key.split(' ')[0];
  const fix = file.applied
    ?.flatMap(({ fixes = [] }) => fixes)
    .findLast((it) => it.kind === 'answer' && SETTLED_BY.get(it.assumption.topic)?.kind === kind);
  if (fix?.kind !== 'answer' || imported.origin === 'answered' || openIn(file, kind).length > 0)
    return imported;
  return 'options' in imported
    ? { ...imported, origin: 'answered', value: imported.plausible[fix.isYes ? 0 : 1] }
    : { ...imported, origin: 'answered' };
};
