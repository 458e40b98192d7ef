import { expect, it } from 'vitest';
import { MINUTE } from '../../../simulation/domain/units.ts';
import { accepted } from '../../../simulation/engine/testing/run.ts';
import { openDatacenter } from '../testing/datacenter.ts';
import { currentProblems } from './problems.ts';

it('given saved machines, when the others fail, then their row also gives the number of all that are missing', () => {
  const lab = openDatacenter('hyperconverged');
  accepted(lab.engine, 'startMaintenanceMode', { host: 'host:2', machines: 'save' });
  lab.after(5 * MINUTE);
  lab.inject({ kind: 'sitePowerLoss' });
  lab.after(MINUTE);
  lab.state();
  expect(currentProblems(lab.store).map(({ name, text }) => `${name} ${text}`)).toEqual(
    expect.arrayContaining([
      '9 virtual machines are unavailable (of 12 in all)',
      '3 virtual machines are saved',
    ]),
  );
});
