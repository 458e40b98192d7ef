import { fireEvent, screen } from '@testing-library/react';
import { expect, it } from 'vitest';
import { answer } from '../../../simulation/engine/answers/queries.ts';
import { productDatacenter } from '../../../testing/datacenters/product-datacenters.ts';
import { openConsole } from '../faults/testing/console.tsx';
import { CustomerSlider } from './customer-slider.tsx';

it('given a drag, then the forecast is for the dragged number, and the datacenter keeps its own', async () => {
  const { engine, render } = openConsole(productDatacenter('software-company'));
  const customers = { ...engine.world.customers! };
  const dragged = 4 * customers.plannedFor;
  const [before, during] = [customers.count, dragged].map(
    (count) => answer(engine, 'growth', { count })!.sentence,
  );
  expect(during).not.toBe(before);
  render(<CustomerSlider customers={customers} readOnly={undefined} />);
  await screen.findByText(before);
  fireEvent.input(screen.getByRole('slider'), { target: { value: dragged } });
  await screen.findByText(during);
  expect(engine.world.customers).toEqual(customers);
});

it('given a resource above its limit but below its capacity, then it has a warning', async () => {
  const { engine, render } = openConsole(productDatacenter('software-company'));
  const customers = engine.world.customers!;
  const strainsAt = (count: number) => answer(engine, 'growth', { count })!.strains;
  const count = Math.round(
    1.05 * Math.min(...strainsAt(customers.count).flatMap((it) => it.givesWayAt ?? [])),
  );
  expect(Math.max(...strainsAt(count).map(({ percent }) => percent))).toBeLessThan(100);
  render(<CustomerSlider customers={customers} readOnly={undefined} />);
  fireEvent.input(screen.getByRole('slider'), { target: { value: count } });
  expect(await screen.findAllByLabelText('Above its limit')).not.toEqual([]);
});
