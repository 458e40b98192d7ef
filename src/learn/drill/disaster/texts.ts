/** The texts of a disaster's drill. They are part of its hash, so a changed word makes earlier results unverifiable. */
import type { RunbookFailure } from '../../../simulation/domain/failures/runbook.ts';
import type { RunbookStrike } from '../../../simulation/domain/failures/strike.ts';
import { limitText } from '../../../simulation/domain/targets/time-text.ts';
import { timeText } from '../../../simulation/domain/text/clock-text.ts';
import { listed } from '../../../simulation/domain/text/listed.ts';
import type { SimMs } from '../../../simulation/domain/units.ts';
import type { RunbookService } from './checks.ts';

const MAX_TARGETS = 6;

const EVENTS: Record<RunbookFailure, (subject: string | null) => string> = {
  host: (host) => `${host} failed`,
  array: (array) => `${array} was destroyed, with all its data`,
  site: (site) => `a fire destroyed ${site ?? 'the datacenter'}`,
  ransomware: () => 'ransomware encrypted the domain',
};

const targetText = ({ name, allowed: { downtimeMs, lostWorkMs } }: RunbookService): string | [] => {
  const parts = [
    downtimeMs !== null && `within ${limitText(downtimeMs)}`,
    lostWorkMs !== null && `losing ${limitText(lostWorkMs)} of work at most`,
  ].filter(Boolean);
  return parts.length > 0 ? `${name} ${parts.join(', ')}` : [];
};

type Times = { at: string; failsAt: SimMs; takeoverMs: SimMs; waitMs: SimMs };

/** Lists the services by name, because the order of their rows is that of the recovery. */
export const storyOf = (
  { failure, subject }: RunbookStrike,
  all: readonly RunbookService[],
  times: Times,
): string => {
  const clock = (ms: SimMs) => timeText(times.at, ms).slice(0, 'hh:mm'.length);
  const services = all.toSorted((a, b) => (a.name < b.name ? -1 : 1));
  const lost = services.flatMap(({ name, downtimeMs }) => (downtimeMs === null ? name : []));
  const targets = services.filter(({ downtimeMs }) => downtimeMs).flatMap(targetText);
  const more = targets.length > MAX_TARGETS ? ' *Services* lists the others.' : '';
  return [
    [
      `On Tuesday at ${clock(times.failsAt)}, ${EVENTS[failure](subject)}.`,
      times.takeoverMs > times.failsAt &&
        `You take over ${limitText(times.takeoverMs - times.failsAt)} later.`,
      times.waitMs > 0 && 'The steps that must come before the recovery are done.',
      lost.length > 0 && `There is no way back for ${listed(lost)}, which costs you no points.`,
    ]
      .filter(Boolean)
      .join(' '),
    ...(targets.length > 0 ? [`Targets: ${targets.slice(0, MAX_TARGETS).join('; ')}.${more}`] : []),
  ].join('\n\n');
};

export const TASK =
  'Bring the services back as soon as the runbook does, and lose no more work. Start all that can begin, then *Skip* the wait.';

export const DEBRIEF =
  'Start the long waits first, and fail over while they run. A store restores or starts one machine at a time, so begin with those that the most urgent service needs.';
