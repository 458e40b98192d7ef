/** What a failure takes, and what the recovery has left to work with. */
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { isLocalDisks } from '../../../simulation/domain/storage/local-disks.ts';
import { counted } from '../../../simulation/domain/text/listed.ts';
import { playIn } from '../../risks/model/table/cause.ts';
import type { RiskTable } from '../../risks/model/table/table.ts';
import type { StepKind } from '../../../simulation/domain/failures/outcome.ts';
import type { RunbookStrike } from '../../../simulation/domain/failures/strike.ts';

export type Damage = {
  title: string;
  /** Hardware and copies, by name. */
  lost: string[];
  /** How the machines come back, and how many have no copy. */
  ways: string[];
  survivingCopies: string[];
};

const hardwareOf = ({ hosts, arrays }: Scenario, { failure, subject }: RunbookStrike): string[] => {
  if (failure === 'host' || failure === 'array') return [subject!];
  const all = [...hosts, ...arrays.filter((it) => !isLocalDisks(it))];
  const hit =
    failure === 'site'
      ? all.filter(({ site }) => subject === null || site === subject)
      : hosts.filter(({ inDomain, power }) => inDomain !== false && power === 'on');
  return hit.map(({ name }) => name);
};

const titleOf = ({ failure, subject }: RunbookStrike): string => {
  if (failure === 'site' && subject !== null) return `${subject}: destroyed`;
  return { host: 'Without power', array: 'Destroyed', site: 'Destroyed', ransomware: 'Encrypted' }[failure];
};

const WAYS: [kinds: StepKind[], how: string][] = [
  [['restart'], 'restarted'],
  [['failOver'], 'failed over'],
  [['restore', 'directory'], 'restored'],
  [['install'], 'reinstalled'],
];

export const damageOf = (table: RiskTable, setup: Scenario, strike: RunbookStrike): Damage => {
  const { steps, fates, withoutCopy } = playIn(table, strike);
  const copiesThat = (survive: boolean) =>
    table.copies.flatMap(({ key, name }) =>
      fates[key] === 'unknown' || ['destroyed', 'encrypted'].includes(fates[key]) === survive ? [] : name,
    );
  // A machine counts by the last step that it takes.
  const lastKinds = [
    ...new Map(
      steps.flatMap(({ kind, machines }) =>
        WAYS.some(([kinds]) => kinds.includes(kind)) ? machines.map((name) => [name, kind] as const) : [],
      ),
    ).values(),
  ];
  const counts = [
    ...WAYS.map(([kinds, how]) => [lastKinds.filter((it) => kinds.includes(it)).length, how] as const),
    [withoutCopy.length, 'without a copy'] as const,
  ];
  return {
    title: titleOf(strike),
    lost: [...hardwareOf(setup, strike), ...copiesThat(false)],
    ways: counts.flatMap(([count, how]) => (count > 0 ? `${counted(count, 'machine')} ${how}` : [])),
    survivingCopies: copiesThat(true),
  };
};
