import { expect, it } from 'vitest';
import { amountText, rough, roughText } from '../../simulation/domain/business-figures/amount-text.ts';
import { openStory } from './open.ts';
import { fileOf, played } from './testing/files.ts';

const ID = 'the-last-five-minutes';
const DATACENTER = fileOf(ID, 'datacenter') as Record<'hosts' | 'arrays' | 'vms' | 'sites', object[]>;
const STILL = { title: 'Beat', screen: 'A beat.' };

const opened = (beat: object, datacenter: object) =>
  openStory(
    { ...fileOf(ID, 'story'), beats: [{ ...STILL, ...beat }] },
    JSON.parse(JSON.stringify(datacenter)),
  );

const beatOf = (beat: object, datacenter: object) => {
  const result = opened(beat, datacenter);
  if (!result.ok) throw new Error(JSON.stringify(result.problems));
  return result.story.beats[0];
};

it('given the failover of the story, then the board has its figures, and the price of a datacenter without Site B', () => {
  const { hosts, arrays, vms } = DATACENTER;
  const alone = {
    ...DATACENTER,
    hosts: hosts.slice(0, 2),
    arrays: arrays.slice(0, 1),
    vms: vms.map((vm) => ({ ...vm, replica: undefined })),
  };
  const [less, more] = [alone, DATACENTER].map(
    (it) => beatOf({ figures: [{ label: 'Price', value: 'price' }] }, it).figures[0],
  );
  const { beats } = played(ID);
  const [work, downtime, , price] = beats[4].board!.rows.map(({ cells }) => cells.map(({ value }) => value));
  expect([work, downtime, price]).toEqual([
    ['up to 24 h', '4 min 50 s'],
    ['10 days', beats[2].figures[0].value],
    [less, more].map(({ amount }) => roughText(amount, '$')),
  ]);
  expect(beats[4].screen).toContain(amountText(rough(more.amount) - rough(less.amount), '$'));
});

it('given ten days without the site, then they cost as in the talk, which has the same company and restores for other hours', () => {
  const fire = played('ten-minutes-for-a-board').beats.find(({ title }) => title === 'Fire')!;
  const amountIn = (text: string) => Number(text.replaceAll(/\D/g, ''));
  const own = amountIn(played(ID).beats[4].board!.rows[2].cells[0].value);
  // Neither restores for longer than a working day, and the ten days have eight.
  expect(Math.abs(own / amountIn(fire.figures[0].value) - 1)).toBeLessThan(1 / 8);
});

it('given no failover, then the board is a mistake', () => {
  expect(opened({ board: 'backup' }, DATACENTER)).toMatchObject({ problems: [{ field: 'beats[0].board' }] });
});

it('given a replica without a disk, when it takes over, then the figure and the time line name that disk', () => {
  const [array, other] = DATACENTER.arrays as { luns: object[] }[];
  const arrays = [
    { ...array, luns: [...array.luns, { name: 'Volume2', sizeMB: 102_400, kind: 'csv' }] },
    other,
  ];
  const vm = {
    ...DATACENTER.vms[0],
    luns: ['Volume1', 'Volume2'],
    disks: [{ type: 'fixed' }, { type: 'fixed', name: 'Data' }],
    replica: { to: 'HV-B1', connected: true, excludedDisks: ['Data'] },
  };
  const { figures, timeLine } = beatOf(
    {
      orders: [
        { at: '2m', do: 'injectFault', fault: 'siteLoss', site: 'Site A' },
        { at: '9m', do: 'failOverVm', vm: 'VM-SQL01' },
      ],
      until: [{ host: 'HV-B1', machines: 1 }],
      camera: { detail: 'timeline' },
      figures: [{ label: 'Work lost', value: 'workLost' }],
    },
    { ...DATACENTER, arrays, vms: [vm], services: undefined },
  );
  const text = 'the whole disk Data of VM-SQL01 and 2 min';
  expect([figures[0].value, timeLine!.lanes[0].text]).toEqual([text, text]);
});
