import { describe, expect, it } from 'vitest';
import type { Analysis } from '../plan/risks/model/analysis.ts';
import type { FixCandidate } from '../simulation/domain/replay/applied-change.ts';
import { footnotesOf } from '../plan/risks/model/footnotes.ts';
import { originText } from '../plan/risks/model/origins.ts';
import { questionsOf } from '../plan/risks/model/in-risks.ts';
import { clusterSummaries } from '../plan/risks/model/summary.ts';
import { fixFor, otherWeaknesses, groupedRisks } from '../plan/risks/model/risk-text.ts';
import { savedAtStart } from '../plan/risks/worker/job.ts';
import { analyze } from '../plan/risks/worker/testing/analyze.ts';
import { designOf, importOf, withApplied } from '../plan/risks/worker/testing/inventories.ts';
import { alike, measured, type MeasuredCluster } from '../plan/risks/worker/testing/measured.ts';
import { summaryJson, riskLines } from './risks-lines.ts';

const sound = (name: string, hosts = 2) => alike({ name, hosts, each: 2, size: 8, cpu: 15, used: 20 });
const full = (name: string, used: number) => alike({ name, hosts: 3, each: 3, size: 36, cpu: 30, used });

const withHost = (cluster: MeasuredCluster, changed: Partial<MeasuredCluster['hosts'][number]>) => ({
  ...cluster,
  hosts: cluster.hosts.with(0, { ...cluster.hosts[0], ...changed }),
});

const beforeDetails = (analysis: Analysis): string => {
  const lines = riskLines(analysis);
  return lines.slice(0, lines.indexOf('Details')).join('\n');
};

const answer = (analysis: Analysis, topic: string): FixCandidate => {
  const { assumption } = questionsOf(analysis).find((it) => it.assumption.topic === topic)!;
  return { repairs: false, changes: [], fixes: [{ kind: 'answer', assumption, isYes: true }] };
};

describe('changes that were only tried', () => {
  it('given HA off, when it is turned on, then the text lists that first, and only the other cluster is as it is', async () => {
    const { scenario, analysis } = await importOf(
      measured([{ ...sound('Prod'), isHaOff: true }, sound('Test')]),
    );
    expect(beforeDetails(analysis)).toMatch(
      /^Prod does not survive.*As it is, on VMware: Does not survive .* HA is off/s,
    );
    const changed = withApplied(scenario, fixFor(otherWeaknesses(analysis)[0])).analysis;
    expect(riskLines(changed).slice(0, 4)).toEqual([
      'Changes that were only tried here, not in your files:',
      '  With VMware HA turned on in Prod.',
      '',
      'Prod with your changes and Test survive the loss of a host.',
    ]);
    expect(clusterSummaries(changed).map(({ title, lines }) => [title, lines[0].label])).toEqual([
      ['Prod with your changes', 'On VMware, and on Hyper-V'],
      ['Test', 'As it is, on VMware, and on Hyper-V'],
    ]);
    expect(JSON.parse(summaryJson(changed).at(-1)!)).toMatchObject({
      applied: [{ fixes: [{ evidence: { topic: 'ha-off' } }] }],
      verdicts: [false, false, true, true].map((isAsItIs) => ({ isAsItIs })),
    });
  });

  it('given a change that is not enough, then the risk that is left is not from the files', async () => {
    const { scenario } = await designOf(
      measured([alike({ hosts: 2, each: 2, size: 56, cpu: 15, used: 90 })]),
    );
    const { analysis } = withApplied(scenario, {
      repairs: false,
      changes: [{ kind: 'quarterMoreMemory', name: 'Main' }],
    });
    expect(originText(analysis, groupedRisks(analysis).known[0])).toMatch(/^After your changes/);
  });
});

describe('footnotes', () => {
  it('given two hosts, one with a dead path, then the loss of both is a footnote, and no risk precedes that path', async () => {
    const { scenario } = await designOf(measured([withHost(sound('Prod'), { hasDeadPath: true })]));
    const analysis = analyze({ saved: savedAtStart(scenario) });
    const lines = riskLines(analysis);
    expect(lines[lines.indexOf('Details') + 2]).toBe('Also in your files');
    expect(
      Object.values(groupedRisks(analysis))
        .flat()
        .map(({ kind }) => kind),
    ).not.toContain('pair');
    expect(lines[lines.indexOf('Footnotes') + 1]).toMatch(/^ {2}Prod: no cluster of two hosts survives/);
    expect(summaryJson(analysis).map((line) => JSON.parse(line) as object)).toContainEqual(
      expect.objectContaining({ failure: 'pair', isFootnote: true }),
    );
  });

  it('given Yes to one array and one site, then the cluster is still as it is, and those losses are footnotes', async () => {
    const imported = await importOf(measured([sound('Prod')]));
    const { scenario } = withApplied(imported.scenario, answer(imported.analysis, 'array'));
    const { analysis } = withApplied(scenario, answer(imported.analysis, 'site'));
    expect(beforeDetails(analysis)).toMatch(/^Your answers:\n.*one array.* Yes\.\n.*one site\? Yes\.\n\n/);
    expect(beforeDetails(analysis).endsWith(beforeDetails(imported.analysis))).toBe(true);
    expect([groupedRisks(analysis).known, footnotesOf(analysis)]).toEqual([
      [],
      ['array.*Hyper-V Replica', 'whole site.*Hyper-V Replica'].map((part) =>
        expect.stringMatching(`4 virtual machines stay down after the loss of .*${part}`),
      ),
    ]);
  });
});

it('given eleven clusters with the typical weaknesses, then at most 1,500 words precede the details, and no cluster says a sentence twice', async () => {
  const { analysis } = await importOf(
    measured([
      sound('Core', 4),
      { ...withHost(sound('Branch'), { hasDeadPath: true }), isAdmissionOff: true },
      { ...withHost(sound('Lab', 3), { local: 2 }), isHaOff: true },
      { ...full('Erp', 80), isAdmissionOff: true },
      withHost(full('Desktops', 45), { hasDeadPath: true }),
      alike({ name: 'Build', hosts: 2, each: 3, size: 16, cpu: 80, used: 35 }),
      { ...withHost(sound('Dmz', 3), { local: 1, hasDeadPath: true }), isAdmissionOff: true },
      { ...sound('Edge', 3), isVsan: true, isAdmissionOff: true },
      withHost(sound('Backup'), { isInMaintenance: true, guests: [] }),
      { ...withHost(sound('Test', 3), { counted: 30 }), isHaOff: true },
      { ...sound('Voice', 3), isAdmissionOff: true },
    ]),
  );
  const clusters = clusterSummaries(analysis);
  expect(clusters).toHaveLength(11);
  expect(beforeDetails(analysis).split(/\s+/).length).toBeLessThanOrEqual(1_500);
  for (const { lines, checks } of clusters) {
    const said = lines.flatMap(({ text }) => text.split(/(?<=\.) /));
    expect(said).toEqual([...new Set(said)]);
    expect(checks.length > 0).toBe(lines.some(({ survives }) => survives));
  }
  const secondOf = (name: string) => clusters.find(({ title }) => title === name)!.lines[1].text;
  expect(['Lab', 'Edge', 'Voice'].map(secondOf)).toEqual([
    'Does not survive the loss of lab1 either.',
    'Survives the loss of any one host. Storage Spaces Direct replaces vSAN, and needs hardware that is certified for it.',
    'Survives, too.',
  ]);
});
