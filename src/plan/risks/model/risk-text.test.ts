import { describe, expect, it } from 'vitest';
import type { Change } from '../../../simulation/domain/replay/changes.ts';
import { riskAdviceFor } from './advice.ts';
import type { FailureCase } from './analysis.ts';
import { remedyText } from './risk-text.ts';

const tested = (...changes: Change[]) =>
  remedyText({ found: { repairs: false, changes }, tried: [], advice: '' });
const node = (name: string): Change => ({ kind: 'oneMoreNode', name });

const advice = (fault: 'nodePowerLoss' | 'arrayDown', kind: string, vms: string[]) => {
  const one: FailureCase = { kind: 'host', subject: '', hosts: [], cluster: null, faults: [{ fault }] };
  return riskAdviceFor(one, [{ kind, vms, label: '', text: '', isHighlyAvailable: false }], 'array');
};

describe('a remedy in words', () => {
  it('given replicas that have no room to start, then the advice names them and what they lack', () => {
    const faults = [{ fault: 'siteDestroyed' as const, site: 'A' }];
    const one: FailureCase = { kind: 'site', subject: '', hosts: [], cluster: null, faults };
    const reasons = [
      { kind: 'nodes', vms: ['FILE'], text: 'No node is running.' },
      { kind: 'space', vms: ['SQL'], text: 'SQL needs 64 GB for a memory file.' },
      { kind: 'space', vms: ['SCAN'], text: 'SCAN needs 8 GB for a memory file.' },
    ].map((it) => ({ ...it, label: '', isHighlyAvailable: false }));
    expect(riskAdviceFor(one, reasons, 'replica')).toBe(
      'A failover to the replicas does not bring back SQL and SCAN. SQL needs 64 GB for a memory file.',
    );
  });

  it('given new nodes in two clusters, then each has its own count', () => {
    expect(tested(node('A'), node('B'), node('A'))).toBe(
      'Tested: with 2 more nodes in A and one more node in B, this weak point disappears. Each new node is like the last one and starts empty.',
    );
  });

  it('given a witness and a node, then it does not say that the quorum stays the same', () => {
    expect(tested({ kind: 'witness', name: 'A' }, node('A'))).toMatch(
      /File Share Majority\. The new node is like the last one and starts empty\.$/,
    );
  });

  it('given one virtual machine or several, then changes and advice speak of as many', () => {
    const [one, other] = ['SQL01', 'SQL02'].map((name): Change => ({ kind: 'autoStart', name }));
    expect(tested(one)).toContain('starts the virtual machine after');
    expect(tested(one, other)).toContain('starts these virtual machines after');
    for (const kind of ['memory', 'noOwner', 'notClustered', 'idle']) {
      expect(advice('nodePowerLoss', kind, ['SQL01'])).toMatch(/this virtual machine /i);
      expect(advice('nodePowerLoss', kind, ['SQL01', 'SQL02'])).toMatch(/these virtual machines /i);
    }
  });

  it('given a copy of a machine that is not highly available, then no failover is promised for it', () => {
    expect(advice('arrayDown', 'array', ['SQL01'])).toMatch(/does not follow a failover\.$/);
  });
});
