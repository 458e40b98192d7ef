/** Collects all of the console's texts about a datacenter at one instant, and finds where they contradict the engine. */
import { countGuestVotes } from '../../../simulation/domain/clusters/guest-clusters.ts';
import { votesIn } from '../../../simulation/domain/diagnosis.ts';
import { isServing } from '../../../simulation/domain/machines/vm-status.ts';
import { diagnose } from '../../../simulation/engine/answers/diagnosis/diagnose.ts';
import { fork, type Engine } from '../../../simulation/engine/engine.ts';
import { describeDiagnosis } from '../../../simulation/engine/answers/recovery/describe.ts';
import { clusterHealthIn } from '../../../console/store/selectors/clusters/cluster-health.ts';
import { allVmsIn } from '../../../console/store/selectors/vms/vm-rows.ts';
import { voters } from '../../../console/store/selectors/clusters/voters.ts';
import { downIn } from '../../../console/view-models/outages/down.ts';
import { tileAppearance } from '../../../console/view-models/picture/tile-appearance.ts';
import { remedyActionsOf } from '../../../console/view-models/problems/remedy.ts';
import { consoleOf, type Opened } from '../../../console/view-models/testing/datacenter.ts';
import { findsOf, says } from '../phrases.ts';

const saidIn = (lab: Opened) => {
  const { engine } = lab;
  const state = lab.state();
  const { sentence, detail, tone } = lab.headline();
  const down = [...state.tables.vms.values()].filter((vm) => !isServing(vm));
  const { problems, plan } = describeDiagnosis(engine.world);
  return {
    lab,
    tone,
    headline: `${sentence} ${detail}`,
    problems: lab.troubles().map(({ name, text, reason = '' }) => `${name} ${text}. ${reason}`.trim()),
    explanations: down.map(({ id }) => lab.nextStep(id)),
    tiles: down.map((vm) => tileAppearance(vm, state).text),
    notes: clusterHealthIn(state).map((health) => health.sentence),
    plan: [...plan.stages.map(({ text }) => `${text}.`), plan.outlook],
    ofApi: problems.map(({ text }) => text),
    readySteps: plan.stages.filter(({ isReady }) => isReady).map(({ steps }) => steps),
  };
};

export const consoleTextsOf = (engine: Engine) => {
  const lab = consoleOf(engine);
  return lab.atOnce(() => saidIn(lab));
};

type ConsoleTexts = ReturnType<typeof consoleTextsOf>;

const textsOf = ({ headline, problems, explanations, tiles, notes, plan, ofApi }: ConsoleTexts): string[] => [
  headline,
  ...new Set([problems, explanations, tiles, notes, plan, ofApi].flat()),
];

/** The counts that a text may give for the guest clusters that it names: at most those of the running nodes and the witness. */
const guestCountsIn = (text: string, { guestClusters, vms }: Engine['world']) =>
  Object.values(guestClusters)
    .filter(({ name }) => text.includes(name))
    .flatMap((cluster) => {
      const running = cluster.members.flatMap(({ vm }) => (vms[vm].phase.kind === 'running' ? vm : []));
      const { votes: max, total } = countGuestVotes(cluster, running, true);
      return Array.from({ length: max + 1 }, (_, votes) => ({ votes, total }));
    });

const ofTexts = (said: ConsoleTexts, { world }: Engine): string[] => {
  const clusters = clusterHealthIn(said.lab.state());
  // A headline counts only the machines that are down unintentionally.
  const unavailable = downIn(said.lab.state()).filter(({ id }) => !isServing(world.vms[id])).length;
  const ofJobs = said.lab.troubles().filter(({ on }) => on in world.jobs);
  return textsOf(said).flatMap((text) => {
    // A plan counts the votes after its steps, and a failed job those at the time of its failure.
    const counts =
      said.plan.includes(text) || ofJobs.some(({ name }) => text.startsWith(name))
        ? []
        : findsOf('count of votes', text).map((match) => match.slice(1).map(Number));
    const count = text === said.headline && findsOf('count of unavailable', text).at(0)?.[1];
    const named = clusters.filter(({ name }) => text.includes(name));
    const meant = [...(named.length > 0 ? named : clusters), ...guestCountsIn(text, world)];
    return Object.entries({
      'blames votes that are enough': counts.some(
        ([votes, , need]) => says('too few votes', text) && votes >= need,
      ),
      [`differs from ${meant.map((it) => `${it.votes} of ${it.total}`).join(' and ')} votes`]: counts.some(
        ([votes, total]) => !meant.some((it) => votes === it.votes && total === it.total),
      ),
      [`differs from ${unavailable} unavailable`]: Boolean(count) && Number(count) !== unavailable,
      'has an id or a hole': /\b[a-zA-Z]+:\d|undefined|null|NaN|Infinity|[{}]|\.\.| {2}|^ /.test(text),
    }).flatMap(([what, isWrong]) => (isWrong ? [`${what}: ${text}`] : []));
  });
};

/**
 * Vote counts must agree: those of the figures, the Map and the stage, their ticks, and the diagnosis behind the report
 * and the API.
 */
const ofVotes = ({ lab }: ConsoleTexts, { world }: Engine): string[] =>
  clusterHealthIn(lab.state()).flatMap(({ id, name, votes }, i) => {
    const ticks = voters(lab.store)[i].voters.filter((voter) => voter.votes).length;
    const diagnosed = diagnose(world).clusters.find(({ cluster }) => cluster === id);
    const counts = [votes, ticks, diagnosed ? votesIn(diagnosed) : votes];
    return new Set(counts).size === 1 ? [] : [`${name} has ${counts.join(' or ')} votes`];
  });

const ofButtons = ({ lab, readySteps }: ConsoleTexts, engine: Engine): string[] => {
  const remedies = lab
    .troubles()
    .flatMap(({ remedy }) => (remedy ? [remedyActionsOf(remedy, lab.state().tables)] : []));
  return [...remedies, ...readySteps].flatMap((actions) => {
    const copy = fork(engine);
    return actions.flatMap(({ name, args }) => {
      const reply = copy.order(name, args);
      return reply.ok ? [] : [`${name} is offered, but refused: ${reply.because}`];
    });
  });
};

/** Every count of available machines comes from `allVmsIn`. */
const ofAvailable = ({ lab, headline }: ConsoleTexts, { world }: Engine): string[] => {
  const { serving, frozen } = allVmsIn(lab.state());
  const stalled = diagnose(world).stalled.flatMap(({ vms }) => vms).length;
  const reported = findsOf('count of frozen', headline).at(0)?.[1] ?? frozen;
  const isRight =
    frozen === stalled &&
    Number(reported) === frozen &&
    serving + frozen === Object.values(world.vms).filter(isServing).length;
  return isRight ? [] : [`${serving} available and ${frozen} frozen: ${headline}`];
};

export const contradictions = (said: ConsoleTexts, engine: Engine): string[] => [
  ...ofTexts(said, engine),
  ...ofAvailable(said, engine),
  ...ofVotes(said, engine),
  ...ofButtons(said, engine),
];
