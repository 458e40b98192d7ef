import { describe, expect, it } from 'vitest';
import { parseScenario } from '../../simulation/scenario/parse.ts';
import { changed, type Change } from '../../simulation/scenario/testing/small-file.ts';
import { readDrill } from './read.ts';
import { drillFrom, fixedDrillJson } from './testing/drills.ts';

const file = fixedDrillJson('sql-is-unreachable');
const CONDITION = 'checks[0].conditions[0]';
const MOVE = 'variants[0].solution[0]';

const BAD: [change: Change, field: string, says: string][] = [
  [['format', 'failover-lab-drill/8'], 'format', 'failover-lab-drill/7'],
  [['title', 'x'.repeat(101)], 'title', '100 characters'],
  [['takeover', '20m'], 'takeover', 'ends at 20m'],
  [['datacenter.until', '200h'], 'datacenter.until', '7 days'],
  [['datacenter.vms[0].on', 'NODE9'], 'datacenter.vms[0].on', 'no host'],
  [['datacenter.expect', [{ all: true, unavailable: 0 }]], 'datacenter.expect', 'variant'],
  [['datacenter.randomFaults', [{ fault: 'blueScreen', perYear: 1 }]], 'datacenter.randomFaults', 'random'],
  [['checks[0].points', 31], 'checks', 'add up to 101'],
  [['checks[0].when', '1m'], 'checks[0].when', 'from 3m to 20m'],
  [[`${CONDITION}.vm`, 'VM-SQL09'], `${CONDITION}.vm`, 'no virtual machine'],
  [[`${CONDITION}.downtime`, '2m..1m'], `${CONDITION}.downtime`, 'lower value first'],
  [[`${CONDITION}.with`, { vm: 'VM-SQL01' }], `${CONDITION}.with`, 'Only "used"'],
  [[CONDITION, { vm: 'VM-SQL01' }], CONDITION, 'always true'],
  [['repairs[3].id', 'service'], 'repairs[3].id', 'Another repair'],
  [['repairs[0].takes', '0s'], 'repairs[0].takes', 'longer'],
  [['repairs[0].heals.fault', 'guestShutdown'], 'repairs[0].heals.fault', 'no lasting effect'],
  [['variants[0].answers', [5, 0]], 'variants[0].answers', 'do not fit'],
  [['variants[0].hidden[0].vm', 'NONE'], 'variants[0].hidden[0].vm', 'no virtual machine'],
  [[`${MOVE}.vm`, undefined], `${MOVE}.vm`, 'missing'],
  [[MOVE, { at: 'soon', repair: 'service' }], `${MOVE}.at`, 'A time such as'],
  [[MOVE, { at: '5m', repair: 'magic' }], `${MOVE}.repair`, 'no repair'],
  [[MOVE, { at: '5m', do: 'healEverything' }], `${MOVE}.do`, 'cannot inject or heal'],
  [[MOVE, { at: '5m', do: 'removeService', service: 'Mail' }], `${MOVE}.do`, 'cannot change services'],
  [[MOVE, { at: '5m', do: 'changeCustomers', count: 9 }], `${MOVE}.do`, 'the number of customers'],
  [['mistakes[0].feedback', 'It took {constructor}.'], 'mistakes[0].feedback', 'no figure'],
  [['mistakes[0].variants', [5]], 'mistakes[0]', 'does not exist'],
];

describe('given a drill file', () => {
  it.each(BAD)('when it has %j, then one problem names the field and the reason', (change, field, says) => {
    const read = readDrill(changed(structuredClone(file), change));
    const problems = read.ok ? [] : read.problems.map((one) => [one.field, `${one.reason} ${one.next}`]);
    expect(problems).toEqual([[field, expect.stringContaining(says)]]);
  });

  it('when its fields are in another order, then it keeps its identity, and with another task it does not', () => {
    const { identity } = drillFrom(file);
    expect(drillFrom(Object.fromEntries(Object.entries(file).toReversed())).identity).toBe(identity);
    expect(drillFrom({ ...file, task: 'Do it.' }).identity).not.toBe(identity);
  });

  it('when it is opened as a datacenter, or a datacenter as a drill, then the problem says what the file is', () => {
    expect(parseScenario(file)).toMatchObject({
      problems: [{ reason: 'The file is a drill, not a datacenter.' }],
    });
    for (const other of [{ format: 'failover-lab/1' }, null, []])
      expect(readDrill(other)).toMatchObject({ problems: [{ reason: 'The file is not a drill.' }] });
  });
});
