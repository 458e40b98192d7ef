import { cleanup, fireEvent, screen, waitFor, within } from '@testing-library/react';
import { useState } from 'react';
import { afterEach, expect, it } from 'vitest';
import { isServing } from '../../../../simulation/domain/machines/vm-status.ts';
import { pathsOf } from '../../../../simulation/domain/storage/fabrics.ts';
import { MINUTE } from '../../../../simulation/domain/units.ts';
import { validate } from '../../../../simulation/engine/manage/validation/report.ts';
import { unfinishedText } from '../../../view-models/advice/build-steps.ts';
import { accepted } from '../../../../simulation/engine/testing/run.ts';
import { productDatacenter } from '../../../../testing/datacenters/product-datacenters.ts';
import { openConsole } from '../../faults/testing/console.tsx';
import { BuildList } from './build-list.tsx';
import { StepDialogs, type DialogStep } from './step-dialogs.tsx';

afterEach(cleanup);

const press = (name: RegExp) => fireEvent.click(screen.getByRole('button', { name }));
const dialog = () => within(screen.getByRole('dialog'));
const confirm = () => fireEvent.click(dialog().getByRole('button', { name: /^(Set up|Create|Format) / }));
const ticked = () => screen.getAllByRole('listitem').filter((step) => step.querySelector('svg')).length;

const take = async (step: RegExp, decision?: RegExp) => {
  press(step);
  if (decision) fireEvent.click(dialog().getByRole('radio', { name: decision }));
  confirm();
  await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull());
};

const opened = () => {
  const lab = openConsole(productDatacenter('bare-hosts'));
  const { world } = lab.engine;
  const createCluster = () => {
    const nodes = Object.values(world.hosts).map(({ id }) => id);
    const quorum = { model: null, lun: null, share: null };
    accepted(lab.engine, 'createCluster', { name: 'C', nodes, ...quorum, ignoreFailedTests: false });
    lab.show();
  };
  const Build = () => {
    'use no memo';
    const [step, setStep] = useState<DialogStep | null>(null);
    return (
      <>
        <BuildList onStep={(next) => (next === 'cluster' ? createCluster() : setStep(next))} />
        {step && <StepDialogs step={step} onClose={() => setStep(null)} />}
      </>
    );
  };
  lab.render(<Build />);
  return { ...lab, world, wait: (minutes: number) => lab.runUntil(world.now + minutes * MINUTE) };
};

const built = async (paths: RegExp, home: RegExp) => {
  const { world, wait, problems } = opened();
  await take(/^Set up the hosts/, paths);
  await take(/^Create the LUNs/);
  await take(/^Format the disks/);
  press(/^Create the cluster/);
  expect(ticked()).toBe(3);
  wait(2);
  await take(/^Add a virtual machine/, home);
  expect(problems).toEqual([]);
  wait(30);
  const isAvailable = () => isServing(Object.values(world.vms)[0]);
  expect(isAvailable()).toBe(true);
  const survives = async (trial: RegExp) => {
    const before = Object.keys(world.faults).length;
    press(trial);
    await waitFor(() => expect(Object.keys(world.faults)).toHaveLength(before + 1));
    wait(15);
    return isAvailable();
  };
  return { survives, world };
};

it.each([
  [/^One path/, false],
  [/^Two paths/, true],
])(
  'given %s, when an iSCSI network fails, then it is %s that the machine is available',
  async (paths, is) => {
    const { survives } = await built(paths, /Shared Volume/);
    expect(await survives(/^Fail the network iSCSI A/)).toBe(is);
  },
);

it.each([
  [/^One path/, 'Warning', 'HVNODE01, HVNODE02 and HVNODE03 have only one path to the array.'],
  [/^Two paths/, 'Success', null],
])('given %s, then the test of MPIO ends in %s, and the headline agrees', async (paths, result, sentence) => {
  const { world } = await built(paths, /Shared Volume/);
  expect(validate(world, 'cluster:1')!.tests.find(({ name }) => name.includes('MPIO'))!.result).toBe(result);
  expect(unfinishedText(Object.values(world.hosts))).toBe(sentence);
});

it.each([/Shared Volume/, /cluster disk/])(
  'given files on a %s and a witness, when two hosts lose power in turn, then the machine survives both',
  async (home) => {
    const { survives } = await built(/^Two paths/, home);
    expect(await survives(/^Cut the power of HVNODE01/)).toBe(true);
    expect(await survives(/keep quorum/)).toBe(true);
  },
);

it('given a paused clock, when the cluster is being created, then the list says how long it takes, and why it waits', async () => {
  const { show } = opened();
  await take(/^Set up the hosts/, /^Two paths/);
  await take(/^Create the LUNs/);
  await take(/^Format the disks/);
  press(/^Create the cluster/);
  expect(screen.queryByText(/^The simulation is paused/)).toBeNull();
  expect((await screen.findByText(/left\./)).textContent).toMatch(/^1\smin\s30\ss left\. Skip the wait$/);
  show({ transport: { mode: 'paused', speed: 1, reached: 1 } });
  expect(screen.getByText(/^The simulation is paused/).textContent).toContain('Resume it');
});

it('given files on a disk of one host, when that host loses power, then the machine stays down', async () => {
  const { survives } = await built(/^Two paths/, /disk of HVNODE01/);
  expect(await survives(/^Cut the power of HVNODE01/)).toBe(false);
});

it('given no decision, then nothing is set up, and with one, only the chosen hosts get what they lack', async () => {
  const { engine, world, show, problems } = opened();
  accepted(engine, 'createVirtualSwitch', { host: 'host:1', name: null });
  show();
  press(/^Set up the hosts/);
  fireEvent.click(dialog().getByRole('checkbox', { name: 'HVNODE03' }));
  confirm();
  expect(dialog().getByRole('alert').textContent).toBe('Choose how many paths lead to the array.');
  expect(Object.keys(world.jobs)).toHaveLength(1);
  fireEvent.click(dialog().getByRole('radio', { name: /^Two paths/ }));
  confirm();
  await screen.findByRole('button', { name: /^Create the LUNs/ });
  await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull());
  expect(Object.values(world.hosts).map((host) => pathsOf(host).up)).toEqual([2, 2, 0]);
  expect(problems).toEqual([]);
});
