/** The fields of "Change the amounts": one for each virtual machine, named as on the stage. */
import type { PlayedStory } from '../../simulation/domain/replay/story.ts';
import { APP_LABELS } from '../../console/view-models/picture/tile-appearance.ts';

export type AmountGroup = { label: string; vms: string[]; perHour: number };

/** Where a story shows the same machines on two sides, those with the same position and amount share a field. */
export const amountGroups = ({ scenario, beats, money }: PlayedStory): AmountGroup[] => {
  const right = new Set(beats.find(({ camera }) => camera.sides.length === 2)?.camera.sides[1].vms);
  const apps = new Map(scenario.vms.map(({ name, app }) => [name, app]));
  const counts = new Map<string, number>();
  const machines = Object.entries(money?.perHour ?? {}).map(([name, perHour]) => {
    const app = apps.get(name) ?? 'none';
    const title = app === 'none' ? name : APP_LABELS[app];
    const onSide = `${right.has(name)} ${title}`;
    counts.set(onSide, (counts.get(onSide) ?? 0) + 1);
    return { name, title, perHour, key: `${title} ${counts.get(onSide)} ${perHour}` };
  });
  const groups = [...Map.groupBy(machines, ({ key }) => key).values()];
  return groups.map((group) => {
    const [{ title, perHour }] = group;
    const alike = groups.filter(([other]) => other.title === title);
    const label = alike.length > 1 ? `${title} ${alike.indexOf(group) + 1}` : title;
    return { label, vms: group.map(({ name }) => name), perHour };
  });
};
