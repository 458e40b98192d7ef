import { expect, it } from 'vitest';
import { diagnose } from '../../engine/answers/diagnosis/diagnose.ts';
import { createEngine } from '../../engine/engine.ts';
import { datacenter } from '../../engine/testing/datacenters.ts';
import { accepted } from '../../engine/testing/run.ts';
import { LIVE, type Frame } from '../../protocol/frames.ts';
import { fullContent, replayedInfo } from '../../replay/play/frames.ts';
import { applyFrame, createDatacenterStore } from '../../store/datacenter-store.ts';
import { allVmsIn, availableText } from '../../store/selectors/vms/vm-rows.ts';
import { redactFrame } from '../../worker/redaction/frames.ts';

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
