/** Describes what a learner did instead of a step's task, and its effect on the virtual machines. */
import { isNoteAction } from '../../simulation/domain/actions/notes.ts';
import { listed } from '../../simulation/domain/text/listed.ts';
import type { SimMs } from '../../simulation/domain/units.ts';
import { nameIn } from '../../simulation/engine/checks/names.ts';
import type { World } from '../../simulation/engine/kernel/world.ts';
import { formatDuration } from '../../lib/format/format.ts';
import { journalEntryText } from '../../simulation/replay/play/action-text.ts';
import { lessonRunOf, type LessonHistory } from './run.ts';

const effectText = ({ vms }: World, since: SimMs): string => {
  const all = Object.values(vms);
  const down = all.filter(({ outage }) => outage !== null && outage.from >= since);
  const back = all.flatMap(({ name, outage, pastOutages }) => {
    const times = pastOutages.filter(({ from }) => from >= since).map(({ from, to }) => to! - from);
    return outage === null && times.length > 0 ? [{ name, ms: Math.max(...times) }] : [];
  });
  const names = (some: readonly { name: string }[]) => listed(some.map(({ name }) => name));
  const longest = formatDuration(Math.max(0, ...back.map(({ ms }) => ms)));
  const effects = [
    back.length > 0 &&
      `${names(back)} ${back.length > 1 ? 'are unavailable for up to' : 'is unavailable for'} ${longest}`,
    down.length > 0 && `${names(down)} ${down.length > 1 ? 'stay' : 'stays'} unavailable`,
  ].filter(Boolean);
  return `As a result, ${effects.join(', and ') || 'no virtual machine becomes unavailable'}.`;
};

/** `since`: when the step began. The run is played ahead to `until`, so the effect may still lie in the future. */
export const astrayText = (history: LessonHistory, since: SimMs, until: SimMs): string => {
  const own = history.actions.filter(({ at, name }) => at >= since && !isNoteAction(name));
  if (own.length === 0) return 'The datacenter changed before you acted.';
  const { engine, player } = lessonRunOf(history);
  const faults: World['faults'] = {};
  const texts = own.map((action) => {
    player.runUntil(Math.max(engine.world.now, action.at - 1));
    Object.assign(faults, engine.world.faults);
    return `“${journalEntryText(action, nameIn(engine.world), (id) => faults[id]?.fault)}”`;
  });
  player.runUntil(until);
  return `You chose ${listed(texts)}. ${effectText(engine.world, own[0].at)}`;
};
