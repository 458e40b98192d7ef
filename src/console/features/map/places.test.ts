import { expect, it } from 'vitest';
import { isServing } from '../../../simulation/domain/machines/vm-status.ts';
import { createEngine } from '../../../simulation/engine/engine.ts';
import { randomRun } from '../../../simulation/engine/testing/random-run.ts';
import { randomScenario } from '../../../simulation/engine/testing/random-scenario.ts';
import { nodeRowsOf } from './node-rows.ts';
import { placesOf } from './places.ts';
import { mirrorOf } from './testing/pictured.ts';
import { topologyOf } from '../../view-models/picture/topology.ts';

it.each(['oak', 'pine', 'elm', 'ash'])(
  'given the random run %s, then each virtual machine and disk is always shown once, and only an available one looks healthy',
  (seed) => {
    const engine = createEngine(randomScenario(seed), { seed });
    for (const { at, name, args } of randomRun(seed).journal) {
      engine.runUntil(at);
      engine.order(name, args as never);
      const state = mirrorOf(engine);
      const { vms, luns } = state.tables;
      const places = topologyOf(state.tables, null).frames.map((frame, i) => placesOf(state, frame, i === 0));
      const shown = places.flatMap((frame) => nodeRowsOf(state, frame)).flatMap(({ tiles }) => tiles);
      const all = [...shown.filter(({ kind }) => kind === 'tile'), ...places.flatMap(({ disks }) => disks)];
      expect(all.map(({ id }) => id).toSorted()).toEqual([...vms.keys(), ...luns.keys()].toSorted());
      const healthy = shown
        .filter((one) => one.kind === 'tile')
        .filter(({ look }) => look.tone === 'ok' || look.tone === 'good');
      expect(healthy.filter(({ id }) => !isServing(vms.get(id)!))).toEqual([]);
    }
  },
);
