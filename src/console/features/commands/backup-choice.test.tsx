import { cleanup, screen } from '@testing-library/react';
import { afterEach, expect, it } from 'vitest';
import { actionForms } from '../../api-hooks/action-forms.ts';
import { HOUR } from '../../../simulation/domain/units.ts';
import { productDatacenter } from '../../../testing/datacenters/product-datacenters.ts';
import { openConsole } from '../faults/testing/console.tsx';
import { ActionFormBody } from './action-form.tsx';

afterEach(cleanup);

it('given an encrypted backup after a clean one, then the form of a restore marks it, and selects the clean one', async () => {
  const lab = openConsole(productDatacenter('replica'));
  const vm = 'vm:1';
  lab.engine.order('backUpVm', { vm });
  lab.runUntil(4 * HOUR);
  lab.engine.order('injectFault', { fault: { kind: 'dataEncrypted', vm } });
  lab.engine.order('backUpVm', { vm });
  lab.runUntil(8 * HOUR);
  const form = actionForms().find(({ id }) => id === 'restoreVm')!;
  lab.render(<ActionFormBody id="it" form={form} chosen={new Map([['vm', vm]])} onDone={() => {}} />);
  await screen.findByRole('option', { name: '13:00:10 (encrypted)' });
  expect(screen.getByRole('option', { name: '09:00:10', selected: true })).toBeTruthy();
});
