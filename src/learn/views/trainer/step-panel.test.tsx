import { QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { render, screen } from '@testing-library/react';
import { expect, it } from 'vitest';
import { StepPanel } from './step-panel.tsx';

it.each([
  ['group', 'Prepare it.'],
  ['menu', 'Before'],
  ['dialog', 'Before'],
])('given the focus in a %s, when a step appears, then the focus is on "%s"', (role, focused) => {
  render(
    <div role={role}>
      <button type="button">Before</button>
    </div>,
  );
  screen.getByText('Before').focus();

  render(
    <QueryClientProvider client={new QueryClient()}>
      <StepPanel step="break" intro="Prepare it." next={{ label: 'Next', run: () => {} }}>
        <p>Nothing yet.</p>
      </StepPanel>
    </QueryClientProvider>,
  );

  expect(document.activeElement?.textContent).toBe(focused);
});
