/** Risks, Cost, the paper and the talk speak of a company in its own names, and bring back none of ours. */
import { withBackupOutside } from '../datacenters/backup-outside.ts';
import { describe, expect, it } from 'vitest';
import { createDatacenterStore, applyFrames } from '../../console/store/datacenter-store.ts';
import { recommend } from '../../plan/options/model/recommend.ts';
import { designLayoutOf } from '../../plan/options/views/paper/layout.ts';
import { jobOf } from '../../plan/options/worker/open.ts';
import { designTableOf } from '../../plan/options/worker/table.ts';
import { orderIn } from '../../plan/options/worker/testing/exports.ts';
import { savedAtStart } from '../../plan/risks/worker/job.ts';
import { analyze } from '../../plan/risks/worker/testing/analyze.ts';
import { talkAbout } from '../../present/story/decision/testing/talks.ts';
import { createSeekableRun } from '../../present/story/seekable-run.ts';
import { titlesOf } from '../../present/views/picture/machines.ts';
import { PRESET_NAMES, PRESETS } from '../../simulation/domain/targets/targets.ts';
import { ownCompany } from '../datacenters/own-company.ts';

/** Our names for what this company has named, and its stock services. Only hosts and arrays to be bought may have ours. */
const OURS =
  /.{0,40}(Site [AB12]\b|HVCLUSTER|Node \d|FLASH01|VM-[A-Z]|Business app|Order processing|Terminal Services|\$\d).{0,20}/g;
const oursIn = (data: unknown): string[] => [...new Set(JSON.stringify(data).match(OURS))];

describe('a company with a replica site, whose names are all unusual', () => {
  const company = withBackupOutside(ownCompany());
  const job = { saved: savedAtStart(company) };
  const table = designTableOf(job)!;
  const wishing = (preset: (typeof PRESET_NAMES)[number]) => ({
    targets: PRESETS[preset].targets,
    alreadyOwned: true,
  });

  it('then Risks has no name of ours', () => {
    const analysis = analyze({ ...job, singlesOnly: true });
    expect(oursIn(analysis)).toEqual([]);
    for (const name of ['Kellerraum', 'Verbund', 'Anton', 'Tresor', 'Kontor'])
      expect(JSON.stringify(analysis)).toContain(name);
  });

  it('then every design of Cost has its sites, cluster and services, and kept storage keeps its name', () => {
    expect(oursIn(table)).toEqual([]);
    const rebuilt = table.designs.flatMap(({ source }) => (source.kind === 'new' ? source : []));
    for (const { scenario, reuses } of rebuilt) {
      expect(scenario.sites?.map(({ name }) => name) ?? ['Kellerraum', 'Hochregal']).toEqual([
        'Kellerraum',
        'Hochregal',
      ]);
      expect(scenario.clusters.filter(({ name }) => name !== 'Verbund')).toEqual([]);
      expect(scenario.services).toEqual(company.services);
      expect(scenario.arrays.some(({ name }) => name === 'Tresor')).toBe(Boolean(reuses?.arrays));
    }
    expect(rebuilt.some(({ reuses }) => reuses?.arrays)).toBe(true);
  });

  it.each(PRESET_NAMES)(
    'given %s targets, then the paper names what it retires and draws, and so does the talk',
    (preset) => {
      const result = recommend(table, wishing(preset));
      const { source } = result.recommended!.design;
      const kept = (source.kind === 'open' ? company : designOf(source)).hosts.map(({ name }) => name);
      const gone = company.hosts.map(({ name }) => name).filter((name) => !kept.includes(name));
      for (const name of gone)
        expect(orderIn(result).find((step) => step.startsWith('Retire'))).toContain(name);
      const { places } = designLayoutOf(jobOf(job, source), job);
      expect(places[0].title).toBe('Kellerraum');
      expect(places.flatMap(({ boxes }) => boxes.map(({ title }) => title)).toSorted()).toEqual(
        kept.toSorted(),
      );
      expect(oursIn([orderIn(result), places, talkAbout(job, table, wishing(preset)).file])).toEqual([]);
    },
  );

  const designOf = (source: Parameters<typeof jobOf>[1]) =>
    jobOf(job, source).saved.datacenter as typeof company;

  it('then the stage calls each machine by its name, and those of a sample by what they do', () => {
    const titlesIn = (scenario: typeof company) => {
      const store = createDatacenterStore();
      applyFrames(store, [createSeekableRun(scenario, null, []).frameAt(0)]);
      return Array.from(store.getState().tables.vms.values(), (vm) => titlesOf(vm, store.getState())[0]);
    };
    expect(titlesIn(company)).toEqual(company.vms.map(({ name }) => name));
    expect(titlesIn({ ...company, realNames: false })).toContain('Business app');
  });
});
