/** The actions on PRO tips, and their automatic implementation. */
import type { ActionArgs } from '../../../domain/actions.ts';
import type { ClusterId } from '../../../domain/ids.ts';
import { AUTOMATION_LABELS, isTipOpen, type ProFinding, type ProTip } from '../../../domain/load/pro.ts';
import type { Refusal } from '../../../domain/refusals.ts';
import type { Ctx, ReadWorld, Rule } from '../../kernel/context.ts';
import { numberOf } from '../../kernel/world.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { accept, refuse, type CommandRule } from '../../checks/command-rule.ts';
import { hostsOf } from '../updates/readiness.ts';
import { completeStep } from '../../vmm/job.ts';
import { acceptFor, beginImplementing } from './implement.ts';
import { SAMPLE_EVERY_MS } from '../../../domain/load/pro.ts';
import { tipsOf } from './tips.ts';

const findingOf = ({ state: _state, job: _job, error: _error, ...finding }: ProTip): ProFinding => finding;

/** Returns the first matching open tip that suits the action, or else a refusal for the first match. */
const choose = (
  world: ReadWorld,
  choice: ActionArgs['implementTip'],
  needsRemedy: boolean,
): ProTip | Refusal => {
  const matching = tipsOf(world).filter(
    (tip) =>
      isTipOpen(tip) &&
      tip.kind === (choice.tip ?? tip.kind) &&
      (['vm', 'host', 'array'] as const).every((field) => tip[field] === (choice[field] ?? tip[field])),
  );
  const suitable = matching.find(
    ({ state, remedy }) => state !== 'Running' && (remedy !== null || !needsRemedy),
  );
  if (suitable !== undefined) return suitable;
  const first = matching.at(0);
  if (first === undefined) return refuse('no-such-tip', 'tip', {});
  return first.state === 'Running'
    ? refuse('tip-in-progress', 'tip', { job: numberOf(first.job!) })
    : refuse('tip-without-action', 'tip', { advice: first.advice.slice(0, -1) });
};

const implementTip: CommandRule<'implementTip'> = (ctx, choice) => {
  const tip = choose(ctx.world, choice, true);
  if ('because' in tip) return tip;
  return { ok: true, value: { job: beginImplementing(ctx, findingOf(tip)) } };
};

const dismissTip: CommandRule<'dismissTip'> = (ctx, choice) => {
  const tip = choose(ctx.world, choice, false);
  if ('because' in tip) return tip;
  const { job, cause } = acceptFor(ctx, 'dismissTip', findingOf(tip));
  completeStep(ctx, job, cause);
  return { ok: true, value: { job } };
};

/** Schedules a check at the next sample. Only a cluster with automatic tips has this queue entry. */
const scheduleCheck = (ctx: Ctx, cluster: ClusterId): void => {
  const ms = SAMPLE_EVERY_MS - (ctx.world.now % SAMPLE_EVERY_MS);
  ctx.edit('clusters', cluster).proIsWatching = true;
  ctx.after(ms, 'vmm.tipsChecked', { cluster }, { class: PRIORITY.action });
};

const configurePro: CommandRule<'configurePro'> = (ctx, { cluster: id, automatic }) => {
  const { clusters } = ctx.world;
  if (!Object.hasOwn(clusters, id)) return refuse('unknown-cluster', 'cluster', { id });
  const { name, proAutomation, proIsWatching } = clusters[id];
  if (proAutomation === automatic) return refuse('nothing-to-change', 'automatic', { what: name });
  const subject = `${name} (automatic: ${AUTOMATION_LABELS[automatic].toLowerCase()})`;
  const { job, cause } = accept(ctx, 'configurePro', { cluster: id }, subject);
  ctx.edit('clusters', id).proAutomation = automatic;
  if (!proIsWatching) scheduleCheck(ctx, id);
  completeStep(ctx, job, cause);
  return { ok: true, value: { job } };
};

export const proActions = { implementTip, dismissTip, configurePro };

const dueTip = (world: ReadWorld, cluster: ClusterId): ProTip | undefined => {
  const { proAutomation, updateRun, component } = world.clusters[cluster];
  if (updateRun !== null || component === null) return undefined;
  const tips = tipsOf(world, hostsOf(world, cluster)).filter((tip) => tip.cluster === cluster);
  if (tips.some(({ state }) => state === 'Running')) return undefined;
  return tips.find(
    ({ state, remedy, severity }) =>
      state === 'Active' && remedy !== null && (severity === 'Critical' || proAutomation === 'all'),
  );
};

/** Rule: a sample is taken in a cluster whose tips are implemented automatically, one at a time. */
export const tipsChecked: Rule<'cluster'> = (ctx, ids) => {
  const cluster = ids.cluster;
  if (ctx.world.clusters[cluster].proAutomation === 'off') {
    ctx.edit('clusters', cluster).proIsWatching = false;
    return;
  }
  const tip = dueTip(ctx.world, cluster);
  if (tip) beginImplementing(ctx, findingOf(tip), true);
  ctx.after(SAMPLE_EVERY_MS, 'vmm.tipsChecked', { cluster }, { class: PRIORITY.action });
};
