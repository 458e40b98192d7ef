/** The headline during a site failover, and after it. */
import { sentences } from '../../domain/diagnosis/wording.ts';
import { outcomeText, workLostText } from '../../domain/sites/outcome-text.ts';
import { MINUTE, SECOND } from '../../domain/units.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { reasonsIn } from '../outages/down.ts';
import type { Headline } from './headline.ts';
import { briefly } from './headline-parts.ts';
import type { Trouble } from '../problems/trouble.ts';
import { wordsOf } from '../words.ts';
import { losesAnything, lossText } from '../../domain/replication/loss.ts';
import { isHandOver } from '../../domain/sites/failover.ts';
import { noTargetText } from '../../domain/diagnosis/site-text.ts';

const OUTCOME_SHOWN_MS = 30 * MINUTE;
const GOOD_NEWS_MS = 10 * SECOND;

/** `usual`: the headline without sites. It stays while something keeps virtual machines down that no failover is about to end. */
export const withFailover = (
  usual: Headline,
  state: DatacenterState,
  problems: readonly Trouble[],
): Headline => {
  const { sites, jobs, faults, hosts } = state.tables;
  const [site] = [...sites.values()]
    .filter(({ failover }) => failover !== null)
    .sort((a, b) => b.failover!.startedAt - a.failover!.startedAt);
  if (!site?.failover) return usual;
  const { failover } = site;
  const { endedAt, forced, workLostMs, twoTruths, failure } = failover;
  const words = wordsOf(state);
  const to = words.nameOf(failover.to);
  const isStuck = reasonsIn(state).length > 0 || state.diagnosis.stalled.length > 0;
  if (endedAt === null) {
    if (isHandOver(failover) && failover.steps[0] !== 'addresses' && !isStuck)
      return {
        tone: 'error',
        sentence: `Users are switching to the virtual machines in ${to}.`,
        detail: `The set in ${site.name} has stopped.`,
      };
    const steps = jobs.get(failover.job)?.steps ?? [];
    const at = steps.findIndex((step) => step.state === 'running');
    if (at < 0) return usual;
    const detail = sentences(
      `Step ${at + 1} of ${steps.length}: ${steps[at].name}.`,
      workLostMs !== null && workLostText({ ...failover, workLostMs }),
    );
    if (isStuck)
      return { ...usual, detail: sentences(usual.detail, `The failover to ${to} is running.`, detail) };
    if (state.diagnosis.machines.some(({ blocker }) => blocker.kind === 'siteFailover' && blocker.lacksHosts))
      return {
        tone: 'error',
        sentence: noTargetText(to),
        detail: sentences('No virtual machine can start there until one is back.', detail),
      };
    const newer = problems.find(
      ({ remedy, since }) => remedy?.name === 'healFault' && (since ?? 0) > failover.startedAt,
    );
    return {
      tone: forced || newer ? 'error' : 'busy',
      sentence: newer ? briefly(newer) : `${site.name} is failing over to ${to}.`,
      detail: sentences(newer && `The failover to ${to} is still running.`, detail),
    };
  }
  const needsDns =
    failover.unreached.length > 0 &&
    state.diagnosis.machines.some(({ blocker }) => blocker.kind === 'otherSubnet');
  // How long users waited is a figure of its own, and the row of a failed job has its reason.
  const outcomeWith = (lostMs: number | null) =>
    sentences(
      failure !== null && `The failover to ${to} was not completed.`,
      outcomeText({ ...failover, availableAt: null, failure: null, workLostMs: lostMs }, words),
      needsDns && `Update addresses and DNS in ${to}.`,
    );
  const outcome = outcomeWith(twoTruths && workLostMs === 0 ? null : workLostMs);
  if (twoTruths?.until === null && !isStuck)
    return {
      tone: 'error',
      sentence: `${site.name} and ${to} run the same virtual machines.`,
      detail: outcome,
    };
  if (twoTruths?.until === null) {
    const [second, first] = twoTruths.site === site.id ? [site.name, to] : [to, site.name];
    return {
      tone: 'error',
      sentence: `Virtual machines are down in ${first}, and still running in ${second}.`,
      detail: `To keep the set in ${second} with its work, shut down the hosts of ${first} before you repair the link.`,
    };
  }
  const toldAt = Math.max(endedAt, failover.availableAt ?? 0, twoTruths?.until ?? 0);
  const isLatest =
    [...faults.values()].every(({ since }) => since <= toldAt) &&
    [...jobs.values()].every(({ startedAt }) => startedAt <= toldAt);
  const sentence = `${to} has taken over from ${site.name}.`;
  // A cluster can fail back automatically.
  const isThere = [...hosts.values()].some((it) => it.site === failover.to && it.vms.length > 0);
  const hasTakenOver = isThere && workLostMs !== null && failure === null;
  // Never "All is well": the other site may have fewer nodes and votes, or no domain controller.
  if (!isLatest || ((usual.tone === 'error' || !hasTakenOver) && state.at - toldAt > OUTCOME_SHOWN_MS))
    return usual.tone === 'calm' && hasTakenOver ? { ...usual, sentence } : usual;
  if (twoTruths && !isHandOver(failover) && usual.tone !== 'error')
    return {
      tone: 'warning',
      importance: 'workLost',
      sentence: `The split brain lost the work done in ${words.nameOf(twoTruths.site)}.`,
      detail: outcome,
    };
  if (usual.tone === 'error' || !hasTakenOver) return { ...usual, detail: sentences(usual.detail, outcome) };
  const loss = { ...failover, workLostMs };
  if (losesAnything(loss))
    return {
      tone: 'warning',
      importance: 'workLost',
      sentence: `The failover to ${to} lost ${lossText(loss)}.`,
      detail: sentences(sentence, outcomeWith(null)),
    };
  const tone = state.at - toldAt < GOOD_NEWS_MS ? 'good' : usual.tone === 'warning' ? 'warning' : 'info';
  return { tone, importance: 'outage', sentence, detail: outcome };
};
