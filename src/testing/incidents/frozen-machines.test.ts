import { expect, it } from 'vitest';
import { diagnose } from '../../simulation/engine/answers/diagnosis/diagnose.ts';
import { createEngine } from '../../simulation/engine/engine.ts';
import { datacenter } from '../../simulation/engine/testing/datacenters.ts';
import { accepted } from '../../simulation/engine/testing/run.ts';
import { LIVE, type Frame } from '../../simulation/protocol/frames.ts';
import { fullContent, replayedInfo } from '../../simulation/replay/play/frames.ts';
import { applyFrame, createDatacenterStore } from '../../console/store/datacenter-store.ts';
import { allVmsIn, availableText } from '../../console/store/selectors/vms/vm-rows.ts';
import { redactFrame } from '../../learn/worker/redaction/frames.ts';

const countAfter = (frame: Frame): string => {
  const store = createDatacenterStore();
  applyFrame(store, structuredClone(frame));
  return availableText(allVmsIn(store.getState()));
};

it('given a node that has just lost its storage, then its machines count as frozen, and in a drill only as unavailable', () => {
  const engine = createEngine(datacenter({ nodes: 2, vmsPerNode: 2 }));
  accepted(engine, 'injectFault', { fault: { kind: 'hostStorageLoss', host: 'host:1' } });
  const { world } = engine;
  const frame: Frame = {
    branch: LIVE.branch,
    ...fullContent(world),
    seq: 1,
    full: true,
    at: world.now,
    transport: { mode: 'paused', speed: 1, reached: 0 },
    diagnosis: diagnose(world),
    datacenter: replayedInfo(world, 1),
  };
  expect(countAfter(frame)).toBe('2 of 4 available, 2 frozen');
  expect(countAfter(redactFrame(frame, { records: new Map() }))).toBe('2 of 4 available');
});
