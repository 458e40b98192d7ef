/** The sentences of a change plan. */
import { priceText } from '../../../../simulation/domain/forecasts/move-price.ts';
import {
  durationOf,
  JOB_RISKS,
  type JobRisk,
  type JobSpan,
} from '../../../../simulation/domain/hosts/job-figures.ts';
import {
  turnStages,
  type RollingStage,
  type RollingTask,
} from '../../../../simulation/domain/hosts/rolling-stages.ts';
import { countedText } from '../../../../simulation/domain/business-figures/amount-text.ts';
import { listed } from '../../../../simulation/domain/text/listed.ts';
import { MINUTE, type SimMs } from '../../../../simulation/domain/units.ts';
import { OS_NAMES, OS_YEARS } from '../../../../simulation/domain/versions/cluster-os.ts';
import {
  FUNCTIONAL_LEVELS,
  MIXED_MODE_DAYS,
} from '../../../../simulation/domain/versions/rolling-upgrade.ts';
import { isFirstWith } from '../../../../simulation/domain/versions/versions.ts';
import { formatCount, formatDuration, formatQuantity } from '../../../../lib/format/format.ts';
import { sumOf } from '../../../../lib/format/numbers.ts';
import type { ChangePlan } from './plan.ts';

const MAX_NAMES = 3;

/** A plan is not read to the second. */
export const roughTime = (ms: SimMs): string =>
  formatDuration(ms < MINUTE ? ms : Math.round(ms / MINUTE) * MINUTE);

/** The hours and minutes since the start: `26:05`. */
export const elapsedText = (ms: SimMs): string => {
  const minutes = Math.round(ms / MINUTE);
  return `${Math.floor(minutes / 60)}:${String(minutes % 60).padStart(2, '0')}`;
};

export const isUpgrade = ({ rolling }: ChangePlan): boolean => rolling.upgradeTo !== null;

export const courseIn = ({ rounds }: ChangePlan): JobSpan[] => rounds.flatMap(({ course }) => course);

export const planStagesOf = ({ rolling, restarts }: ChangePlan): RollingStage[] =>
  turnStages(rolling, { name: 'the node', restarts });

export const planHeadlineOf = (plan: ChangePlan): string => {
  const { name, rounds, ms } = plan;
  const what = isUpgrade(plan) ? `Upgrading ${name} to ${OS_NAMES[rounds.at(-1)!.os]}` : `Updating ${name}`;
  return `${what} takes ${ms === 0 ? 'only its last steps' : `about ${roughTime(ms)}`}.`;
};

const stoppedCount = ({ outages }: ChangePlan): number => new Set(outages.map(({ vm }) => vm)).size;

export const leadOf = (plan: ChangePlan): string => {
  const count = stoppedCount(plan);
  const stops =
    count === 0
      ? 'No virtual machine stops.'
      : `${formatQuantity(count, 'virtual machine has', 'virtual machines have')} downtime.`;
  if (!isUpgrade(plan)) return `One node at a time is updated. ${stops} The job can be canceled at any time.`;
  const { os, rounds } = plan;
  const [{ at }] = rounds[0].afterward;
  const inRounds = rounds.length > 1 ? `, in ${rounds.length} rounds of one version each` : '';
  const until = `until the functional level is ${rounds.length > 1 ? 'first ' : ''}updated`;
  const when = at > 0 ? `${roughTime(at)} after the start` : 'which is the next step';
  return `One node at a time is upgraded${inRounds}. ${stops} You can go back to ${OS_YEARS[os]} ${until}, ${when}.`;
};

type Figure = { label: string; value: string; caption: string };

const shareFigure = ({ ms, rounds }: ChangePlan, label: string, key: 'noSpareMs' | 'degradedMs'): Figure => {
  const part = sumOf(rounds, (round) => round[key]);
  if (part === 0) return { label, value: 'Never', caption: '' };
  const percent = Math.floor((100 * part) / ms);
  return { label, value: roughTime(part), caption: `${percent || 'Under 1'} % of the time` };
};

const costFigure = (plan: ChangePlan): Figure => {
  const [label, { price, isPriceMinimum }] = ['Cost of downtime', plan];
  if (!price) return { label, value: 'Not known', caption: '' };
  if (price.cost === null)
    return { label, value: plan.outages.length > 0 ? 'No price' : 'None', caption: '' };
  const caption = price.waitMs === null ? 'For each hour afterward' : 'From the present simulated time';
  return { label, value: countedText(price.cost, price.currency, !isPriceMinimum), caption };
};

export const figuresOf = (plan: ChangePlan): Figure[] => [
  shareFigure(plan, 'Without a spare node', 'noSpareMs'),
  ...(plan.hasPool ? [shareFigure(plan, 'With degraded volumes', 'degradedMs')] : []),
  costFigure(plan),
];

export const RISK_LABELS: Record<JobRisk, string> = {
  votes: 'No spare vote',
  copies: 'No spare copy',
  capacity: 'No spare host',
  degraded: 'Volumes degraded',
};

const IF_A_NODE_FAILS: Record<JobRisk, string> = {
  votes: 'If another node fails, the cluster may lose quorum, which stops all its virtual machines.',
  copies: 'If another node fails, volumes may go offline, which stops their virtual machines.',
  capacity: 'If another node fails, some virtual machines may find no host with enough memory.',
  degraded: 'Some data lacks one of its copies.',
};

/** What a node does in a stage, by the last of its tasks that is listed here. */
const DOING: Partial<Record<RollingTask, string>> = {
  drain: 'is emptied',
  installUpdates: 'installs',
  stopLocalVms: 'installs',
  runSetup: 'installs',
  restart: 'restarts',
  resume: 'returns',
  awaitRepair: 'catches up on its data',
};

const whenText = (plan: ChangePlan, spans: readonly JobSpan[]): string => {
  const hostsIn = (some: readonly JobSpan[]) => [...new Set(some.flatMap(({ host }) => host ?? []))];
  const hosts = hostsIn(spans);
  if (hosts.length === 0) return 'while virtual machines move back';
  const doing = planStagesOf(plan).flatMap(({ tasks }, i) =>
    spans.some(({ host, step }) => host && step === i) ? DOING[tasks.findLast((it) => it in DOING)!]! : [],
  );
  const who =
    hosts.length === hostsIn(courseIn(plan)).length && hosts.length > 1
      ? 'each node'
      : hosts.length > 2
        ? `one of ${hosts.length} nodes`
        : hosts.map(plan.nameOf).join(' or ');
  return `while ${who} ${listed([...new Set(doing)])}`;
};

export const planRisksOf = (plan: ChangePlan) => {
  const course = courseIn(plan);
  const hasCopies = !course.some(({ risks }) => risks.includes('copies'));
  return JOB_RISKS.flatMap((risk) => {
    const spans = course.filter(({ risks }) => risks.includes(risk));
    if (spans.length === 0) return [];
    const holds = risk === 'degraded' && hasCopies ? ' The volumes stay online if one more node fails.' : '';
    return { risk, spans, text: IF_A_NODE_FAILS[risk] + holds, when: whenText(plan, spans) };
  });
};

export const noticesOf = (plan: ChangePlan): string[] => {
  const { outages, pauses, price, nameOf } = plan;
  const ended = outages.filter(({ isOpen }) => !isOpen);
  const open = outages.flatMap(({ vm, isOpen }) => (isOpen ? nameOf(vm) : []));
  const machines = Array.from(
    Map.groupBy(ended, ({ vm }) => vm),
    ([vm, own]) => ({ vm, ms: durationOf(own) }),
  )
    .toSorted((a, b) => b.ms - a.ms)
    .map(({ vm, ms }) => `${nameOf(vm)} (${formatDuration(ms)})`);
  const longest = ended.reduce((max, { ms }) => Math.max(max, ms), 0);
  return [
    open.length > 0 && `${listed(open, MAX_NAMES)} will stay down.`,
    ended.length > 0 &&
      `${formatQuantity(ended.length, 'outage')} of up to ${formatDuration(longest)}. Longest down in all: ${listed(machines, MAX_NAMES)}.`,
    pauses.count > 0 &&
      `Virtual machines move live ${pauses.count === 1 ? 'once' : `${formatCount(pauses.count)} times`}, and pause for up to ${formatDuration(pauses.longestMs)} each time.`,
    outages.length + pauses.count === 0 && 'No virtual machine moves or stops.',
    price && priceText(price, plan.isPriceMinimum),
  ].filter((text) => typeof text === 'string');
};

/** The steps that cannot be undone, in their order. */
export const pointsOfNoReturn = ({ rounds, os: first, nameOf }: ChangePlan) =>
  rounds.flatMap(({ os, from, vmVersions, afterward }, i) => {
    const [older, hasPool] = [OS_YEARS[rounds[i - 1]?.os ?? first], afterward.length > 1];
    const ofVms = {
      at: from,
      step: `Shut down ${listed(vmVersions.map(nameOf), 2)}, and upgrade the configuration version`,
      closes: 'Older hosts cannot run them',
    };
    const ofLevel = afterward.slice(0, 1).map(({ at }) => ({
      at,
      step: `Update the functional level to ${FUNCTIONAL_LEVELS[os]} (${OS_YEARS[os]})${hasPool ? ', then the pool' : ''}`,
      closes: `No way back to ${older}`,
    }));
    return [...(vmVersions.length > 0 ? [ofVms] : []), ...ofLevel];
  });

export const wayBackOf = (plan: ChangePlan): string[] =>
  isUpgrade(plan)
    ? [
        `Updating the functional level commits the cluster to a version. The job stops before that, so that you can test; Microsoft advises at most ${MIXED_MODE_DAYS / 7} weeks for a round. The times above include no such wait.`,
        `Before that step: cancel the job. Evict each upgraded node in turn, install the older version, and add it again${plan.hasPool ? ', waiting each time for the repair of the pool' : ''}. That was not rehearsed.`,
        'After that step: build a new cluster with the older version, and move or restore the virtual machines.',
      ]
    : [
        'The job has no point of no return. If you cancel it, a move or restart finishes, and an installation is rolled back. If it stops, remove the cause and start it again.',
        'Nodes that are done keep their updates. Uninstall those on one node at a time; that was not rehearsed.',
      ];

/** What the simulation cannot check. */
export const manualChecksOf = (plan: ChangePlan): string[] => [
  'Current backups exist, and a restore has been tested',
  isUpgrade(plan)
    ? 'The vendors support the hardware, drivers and backup agents on each new version'
    : 'The updates have been tested, and can be uninstalled',
  ...(isUpgrade(plan) && plan.rounds.some(({ os }) => isFirstWith(os, 'refusesLbfoTeams'))
    ? ['Before 2022: no virtual switch uses an LBFO team']
    : []),
];

const TASK_TEXTS: Partial<Record<RollingTask, string>> = {
  drain: 'Its virtual machines move to other nodes.',
  stopLocalVms: 'Virtual machines without a role stop.',
  startStorageMaintenance: 'The drives enter maintenance mode.',
  awaitJoin: 'The node rejoins, still paused.',
  awaitFailback: 'Its virtual machines move back.',
  awaitRepair: 'The next turn needs healthy volumes.',
};

export const stageText = ({ tasks }: RollingStage): string =>
  tasks.flatMap((task) => TASK_TEXTS[task] ?? []).join(' ');
