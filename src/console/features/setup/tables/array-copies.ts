/** The replication of whole arrays in Protection: one row for each array that has a copy in another site. */
import { nameKey } from '../../../../simulation/domain/names.ts';
import {
  INTERVAL_MINUTES,
  type ScenarioReplication,
} from '../../../../simulation/domain/array-replication/replication.ts';
import type { ScenarioArray } from '../../../../simulation/domain/scenario.ts';
import { isLocalDisks } from '../../../../simulation/domain/storage/local-disks.ts';
import { minutes, minutesText, readNumber } from '../draft/amounts.ts';
import { choiceField } from '../draft/fields.ts';
import type { Field } from '../draft/table.ts';
import type { Workspace } from '../draft/workspace.ts';
import type { ProtectionKind, ProtectionRow } from './protection.ts';

const nameFor = ({ name }: ScenarioArray): string => `Copy of ${name}`;

const unpaired = ({ scenario: { arrays } }: Workspace): ScenarioArray[] =>
  arrays.filter(
    (it) =>
      !it.pool &&
      !isLocalDisks(it) &&
      !it.replication &&
      !arrays.some((other) => other.replication?.to === it.name),
  );

const targetsFor = (workspace: Workspace, source: ScenarioArray): ScenarioArray[] =>
  unpaired(workspace).filter(({ site }) => site !== source.site);

const sources = (workspace: Workspace): ScenarioArray[] =>
  unpaired(workspace).filter((it) => it.luns.length > 0 && targetsFor(workspace, it).length > 0);

const KINDS = [
  ['synchronous', 'Synchronous'],
  ['asynchronous', 'Asynchronous'],
  ['scheduled', `Every ${minutesText(INTERVAL_MINUTES.defaultValue)}`],
] as const;

const schedule = (replication: ScenarioReplication): Field => {
  const { kind, intervalMinutes } = replication;
  const text = kind === 'scheduled' ? `Every ${minutesText(intervalMinutes)}` : new Map(KINDS).get(kind)!;
  const choice = choiceField(
    text,
    () => KINDS,
    (chosen) => void (replication.kind = chosen),
  );
  return {
    ...choice,
    write: (typed, style) => {
      if (!/\d/.test(typed)) return choice.write!(typed, style);
      const read = readNumber(
        typed.replace(/^every\s*/i, ''),
        minutes(INTERVAL_MINUTES.min, INTERVAL_MINUTES.max, 'min'),
        style,
      );
      if (typeof read !== 'number') return read;
      return void Object.assign(replication, { kind: 'scheduled', intervalMinutes: Math.round(read) });
    },
  };
};

const rowFor = (
  workspace: Workspace,
  source: ScenarioArray,
  replication: ScenarioReplication,
): ProtectionRow => {
  const places = () =>
    [replication.to, ...targetsFor(workspace, source).map(({ name }) => name)].map((it) => [it, it] as const);
  return {
    kind: ARRAY_COPIES,
    name: nameFor(source),
    fields: {
      place: () => choiceField(replication.to, places, (to) => void (replication.to = to)),
      schedule: () => schedule(replication),
    },
    remove: () => delete source.replication,
  };
};

export const ARRAY_COPIES: ProtectionKind = {
  title: 'Array copy',
  rows: (workspace) =>
    workspace.scenario.arrays.flatMap((it) => (it.replication ? rowFor(workspace, it, it.replication) : [])),
  suggest: (workspace) => sources(workspace).map(nameFor),
  add: (workspace, text) => {
    const source = sources(workspace).find((it) => nameKey(nameFor(it)) === nameKey(text));
    if (!source) return null;
    const [{ name: to }] = targetsFor(workspace, source);
    source.replication = { to, kind: 'synchronous', intervalMinutes: INTERVAL_MINUTES.defaultValue };
    return rowFor(workspace, source, source.replication);
  },
};
