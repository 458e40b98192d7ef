/** A console for feature tests: the real engine, the real API over it, and a store fed by its frames. */
import { QueryClientProvider } from '@tanstack/react-query';
import { act, render, waitFor } from '@testing-library/react';
import type { ReactNode } from 'react';
import { expect } from 'vitest';
import { createApiFetch } from '../../../../../mocks/handlers.ts';
import { Checking } from '../../../../app/checking.tsx';
import { ClientProvider, createQueryClient } from '../../../api-hooks/client.tsx';
import { RunActionProvider } from '../../../api-hooks/run-action.tsx';
import type { ApiProblem } from '../../../../api/client/problem.ts';
import type { Scenario } from '../../../../simulation/domain/scenario.ts';
import { diagnose, forFrames } from '../../../../simulation/engine/answers/diagnosis/diagnose.ts';
import { createEngine, allEntities } from '../../../../simulation/engine/engine.ts';
import { allEvents } from '../../../../simulation/engine/kernel/history.ts';
import { answer } from '../../../../simulation/engine/answers/queries.ts';
import { storedForm } from '../../../../simulation/engine/stored/form.ts';
import { datacenter, type Shape } from '../../../../simulation/engine/testing/datacenters.ts';
import type { Link } from '../../../../simulation/worker/client/link.ts';
import type { Frame, PlaybackState } from '../../../../simulation/protocol/frames.ts';
import { LIVE } from '../../../../simulation/protocol/frames.ts';
import { answersIn } from '../../../../simulation/replay/play/frames.ts';
import type { Saved } from '../../../../simulation/protocol/saved.ts';
import { applyFrame, applyStatus, createDatacenterStore } from '../../../store/datacenter-store.ts';
import { DatacenterProvider } from '../../../store/hooks.tsx';

const BASE = new URL('http://lab.test/');
const PLAYBACK: PlaybackState = { mode: 'playing', speed: 1, reached: 1 };
const unused = () => Promise.reject(new Error('not part of these tests'));

export const openConsole = (given: Shape | Scenario) => {
  const engine = createEngine('hosts' in given ? given : datacenter(given));
  const store = createDatacenterStore();
  let seq = 0;
  const frame = (more: Partial<Frame>): Frame => {
    seq += 1;
    const { now: at } = engine.world;
    const none = { changed: {}, removed: {}, events: [], datacenter: null };
    const diagnosis = forFrames(diagnose(engine.world));
    return {
      ...LIVE,
      ...none,
      diagnosis,
      ...answersIn(engine.world),
      seq,
      full: false,
      at,
      transport: PLAYBACK,
      ...more,
    };
  };
  const show = (more: Partial<Frame> = {}) =>
    // Clone the frame, as posting it from a worker would.
    act(() => void applyFrame(store, structuredClone(frame({ ...engine.takeChanges(), ...more }))));

  const { world } = engine;
  const datacenterOf = { ...world.datacenter, seed: 'test', timing: world.timing, run: 1 };
  engine.takeChanges();
  show({
    full: true,
    changed: allEntities(world),
    events: allEvents(world.history),
    datacenter: datacenterOf,
  });
  act(() => applyStatus(store, { kind: 'live', notice: null }));

  const link: Link = {
    send: async (name, args) => {
      const reply = engine.order(name, args);
      show();
      return reply;
    },
    ask: async (name, args) => {
      if (name === 'state' || name === 'summary') return unused();
      if (name === 'saved') return { ok: true, value: { past: { state: storedForm(world) } } as never };
      // TypeScript cannot narrow the generic `name` to exclude 'state'.
      return { ok: true, value: answer(engine, name as 'why', args as never) as never };
    },
    transport: unused,
    open: unused,
    startAgain: unused,
    timeline: unused,
    onFrame: () => () => {},
    onStatus: () => () => {},
  };
  const environment = {
    link,
    base: BASE,
    readScenario: unused,
    openOther: unused,
    savedFile: async (_: unknown, { state }: Saved) => ({ state }),
    planCost: unused,
    proveCauses: unused,
    openApi: unused,
  };
  const problems: ApiProblem[] = [];
  const apiFetch = createApiFetch(environment);
  const queries = createQueryClient();

  const Providers = ({ children }: { children: ReactNode }) => {
    'use no memo'; // React Compiler would treat the captured variables as globals and hoist callbacks out of their scope.
    return (
      <DatacenterProvider store={store}>
        <QueryClientProvider client={queries}>
          <ClientProvider client={{ apiFetch, view: LIVE, run: 1 }}>
            <RunActionProvider onProblem={(problem) => problems.push(problem)}>
              <Checking>{children}</Checking>
            </RunActionProvider>
          </ClientProvider>
        </QueryClientProvider>
      </DatacenterProvider>
    );
  };

  return {
    engine,
    store,
    /** Calls the API directly, bypassing the console. */
    apiFetch,
    /** The problems of refused actions. */
    problems,
    show,
    /** Resolves when all pending queries have been answered and rendered. */
    answered: () => waitFor(() => expect(queries.isFetching()).toBe(0)),
    runUntil: (at: number) => {
      engine.runUntil(at);
      show();
    },
    render: (view: ReactNode) => render(view, { wrapper: Providers }),
  };
};
