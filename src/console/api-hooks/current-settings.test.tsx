import { useQuery } from '@tanstack/react-query';
import { fireEvent, screen } from '@testing-library/react';
import { expect, it } from 'vitest';
import { openConsole } from '../features/faults/testing/console.tsx';
import { useAnyOperation, type OperationCall } from './any-operation.ts';
import { useCurrentSettings } from './current-settings.ts';

const params = { vm: 'vm:1' } as const;
const never = () => new Promise<never>(() => {});

function MemoryForm() {
  useQuery({ queryKey: ['forecast'], queryFn: never, initialData: 0 });
  const { data } = useCurrentSettings('memorySettings', params);
  const { mutate, error } = useAnyOperation();
  const send = () =>
    mutate({
      name: 'configureMemory',
      params,
      body: { ramMB: 4_096 },
      ifMatch: data?.tag,
    } as unknown as OperationCall);
  return (
    data && (
      <button type="button" onClick={send}>
        {error ? `${error.status}: ${String(data.value.ramMB)} MB` : 'Apply'}
      </button>
    )
  );
}

it('given settings that were changed meanwhile and a slow forecast, when the form is sent, then it is refused with the new settings at once', async () => {
  const { engine, render } = openConsole({ nodes: 2, vmsPerNode: 1, vm: () => ({ state: 'off' }) });
  render(<MemoryForm />);
  const button = await screen.findByText('Apply');
  engine.order('configureMemory', { vm: 'vm:1', ramMB: 3_072 });
  fireEvent.click(button);
  expect(await screen.findByText(/^412/)).toHaveProperty('textContent', '412: 3072 MB');
});
