import { fireEvent, screen, waitFor } from '@testing-library/react';
import { expect, it } from 'vitest';
import type { OpenLesson } from '../../simulation/domain/exercise/exercise.ts';
import { openConsole } from '../../console/features/faults/testing/console.tsx';
import type { DatacenterFiles } from '../../console/datacenters/datacenter-files.ts';
import type { Route } from '../../console/routing/routing.ts';
import { TopBar } from '../../app/window/top-bar.tsx';
import { LearnSide } from './side.tsx';

const nothing = () => {};

it('given a lesson, when it is left with the keyboard, then the focus is on Learn', async () => {
  const { store, render } = openConsole({ nodes: 2, vmsPerNode: 1 });
  store.setState({ exercise: { kind: 'lesson', id: 'any' } as OpenLesson });
  const leave = async () => {
    store.setState({ exercise: null });
    return { ok: true };
  };
  const files = async () => ({ exercises: { leave } }) as DatacenterFiles;
  render(
    <>
      <TopBar
        menus={[{ id: 'file', label: 'File', actions: [] }]}
        onSearch={nothing}
        onLearn={nothing}
        present={{ checked: false, run: nothing }}
      />
      <LearnSide route={{} as Route} go={nothing} files={files} onOpen={nothing} />
    </>,
  );
  const button = await screen.findByRole('button', { name: 'Leave the lesson' });
  button.focus();
  fireEvent.click(button);
  await waitFor(() => expect(document.activeElement?.textContent).toBe('Learn'));
});
