/** The headline rules for planned work: an update, migrations, and moves with files. */
import { explainMachines } from '../../domain/diagnosis/machine-text.ts';
import { sentences } from '../../domain/diagnosis/wording.ts';
import type { Migration } from '../../domain/records/virtual-machines.ts';
import { listed } from '../../domain/text/listed.ts';
import { isVmotion } from '../../domain/vmware/esx.ts';
import { formatCount, formatDuration, formatQuantity } from '../../lib/format/format.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { nameOfIn } from '../../store/name-of.ts';
import { missingIn, availableIn } from '../../store/selectors/vms/never-started.ts';
import { timeLeftText, recoveryOf } from '../outages/recovery.ts';
import { textContextOf } from '../text-context.ts';
import { availability, briefly } from './headline-parts.ts';
import { movedHeadline, movingHeadline } from './moving.ts';
import { hasPeoplesForecast } from './people.ts';
import { leadOf, problemLines, unplanned } from './problem-rows.ts';
import { isGoodNews, type Headline, type HeadlineRule, type HeadlineContext } from './situation.ts';
import { updateLines } from './update-headline.ts';

const STEPS: Partial<Record<Migration['phase']['kind'], string>> = {
  preparing: 'reserving memory',
  copying: 'copying memory while the guest keeps running',
  switching: 'paused to switch hosts',
  saving: 'saving memory to disk',
  changingOwner: 'changing the owner',
  restoring: 'restoring memory from disk',
};

const wayOf = (it: Migration): string =>
  isVmotion(it) ? 'VMotion' : it.live ? 'Live migration' : 'Quick migration';

const ofMigrations = (running: readonly Migration[], situation: HeadlineContext): Headline => {
  const { state } = situation;
  const nameOf = nameOfIn(state.tables);
  const [{ vm, from, to, live, phase }] = running;
  const along = state.diagnosis.machines.find(({ blocker }) => blocker.kind === 'sharedLun');
  const why = along && explainMachines(along, state.diagnosis, textContextOf(state)).reason;
  if (running.length > 1) {
    const target = running.every((one) => one.to === to)
      ? nameOf(to)
      : running.some(isVmotion)
        ? 'other hosts'
        : 'other nodes';
    const quick = running.filter((one) => !one.live).length;
    return {
      tone: 'busy',
      sentence: `${formatCount(running.length)} virtual machines are moving to ${target}.`,
      detail:
        quick === 0
          ? `${wayOf(running[0])}: the guests keep running while their memory is copied.`
          : sentences(
              why,
              `${along ? 'Quick migration' : formatQuantity(quick, 'quick migration')}: each virtual machine is unavailable while its memory is saved and restored.`,
            ),
    };
  }
  const machine = state.tables.vms.get(vm)!;
  if (machine.phase.kind === 'restoring' && machine.phase.on !== to)
    return {
      tone: 'busy',
      sentence: `${nameOf(vm)} is being restored on ${nameOf(machine.phase.on)}.`,
      detail: `Its migration to ${nameOf(to)} did not succeed.`,
    };
  const leftMs = recoveryOf(machine, state, state.at)?.leftMs ?? null;
  const end =
    leftMs === null || (!live && hasPeoplesForecast(situation))
      ? ''
      : ` ${live ? 'Finished' : 'Running again'} in about ${timeLeftText(leftMs)}.`;
  return {
    tone: 'busy',
    sentence: `${nameOf(vm)} is moving from ${nameOf(from)} to ${nameOf(to)}.`,
    detail: sentences(why, `${wayOf(running[0])}: ${STEPS[phase.kind]}.${end}`),
  };
};

const downtimeOf = ({ live, startedAt, savedAt, endedAt }: Migration): number =>
  endedAt! - (live ? savedAt! : startedAt);

const ofEnded = (last: Migration, { tables }: DatacenterState): Headline => {
  const { vm, to, live, phase, group, startedAt } = last;
  const nameOf = nameOfIn(tables);
  if (phase.kind === 'failed')
    return {
      tone: 'warning',
      sentence: `${nameOf(vm)} did not move to ${nameOf(to)}.`,
      detail: 'The migration was not completed. The events of the virtual machine give the reason.',
    };
  // Virtual machines on one LUN move together.
  const all = [...tables.migrations.values()].filter(
    (one) =>
      one.group === group && one.to === to && one.startedAt === startedAt && one.phase.kind === phase.kind,
  );
  const names = all.map((one) => nameOf(one.vm)).toSorted();
  const longest = formatDuration(Math.max(...all.map(downtimeOf)));
  const [downtime, guests] = all.length > 1 ? [`up to ${longest}`, 'guests'] : [longest, 'guest'];
  return {
    tone: 'good',
    sentence: `${all.length > 2 ? formatQuantity(all.length, 'virtual machine') : listed(names)} moved to ${nameOf(to)}.`,
    detail: `${isVmotion({ group }) ? 'VMotion' : `The ${live ? 'live' : 'quick'} migration`} caused ${downtime} of downtime. The ${guests} did not restart.`,
  };
};

const runningIn = ({ tables }: DatacenterState): Migration[] =>
  [...tables.migrations.values()].filter(({ endedAt }) => endedAt === null);

/** An update takes a long time, so a fault leads in the meantime. If no machine is available, a later rule reports that. */
export const updating: HeadlineRule = (situation) => {
  const [{ state }, apart] = [situation, unplanned(situation)];
  const lead = leadOf(apart);
  const update = updateLines(state, !lead);
  if (!update || (lead && availableIn(state).serving === 0)) return null;
  const running = runningIn(state);
  const now = running.length > 0 ? ofMigrations(running, situation).sentence : availability(state);
  if (!lead) return { tone: 'busy', sentence: update.sentence, detail: sentences(update.doing, now) };
  const last = sentences(update.sentence, now);
  return { ...problemLines(lead, apart, { last }), tone: 'warning' };
};

export const moving: HeadlineRule = (situation) => {
  const running = runningIn(situation.state);
  const lines = running.length > 0 ? ofMigrations(running, situation) : movingHeadline(situation.state);
  if (!lines) return null;
  const lead = leadOf(unplanned(situation));
  // A move without downtime must not hide machines that are stopped.
  const off = situation.problems.find(({ claim }) => claim && claim.vms.length > 2);
  return {
    ...lines,
    detail: sentences(lines.detail, lead && briefly(lead), off !== lead && off && briefly(off)),
  };
};

/** A successful move is not reported while other virtual machines are unavailable, or beside anything serious. */
export const migrationEnded: HeadlineRule = ({ state, problems }) => {
  const ended = [...state.tables.migrations.values()].findLast(({ endedAt }) => isGoodNews(endedAt, state));
  if (ended && missingIn(state) <= 0) return { ...ofEnded(ended, state), since: ended.startedAt };
  return problems.some(({ severity }) => severity === 'serious') ? null : movedHeadline(state);
};
