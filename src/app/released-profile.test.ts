/** This version opens all that a released version kept in a browser beside the open datacenter. */
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { openLab } from '../../mocks/testing/api-lab.ts';
import type { RecordedDraft } from '../learn/model/draft.ts';
import { DRILL_FORMAT } from '../simulation/domain/exercise/drill.ts';
import { convertedDraft } from '../learn/model/earlier-formats.ts';
import { bestScore, readProgress } from '../learn/model/progress.ts';
import { requestAssessment } from '../plan/assessment/worker/client.ts';
import { loadQuestion } from '../plan/assessment/worker/saved-question.ts';
import { askFiles } from '../simulation/replay/files/client.ts';
import { savedFile } from '../simulation/replay/files/to-saved-file.ts';
import { drillFrom } from '../learn/drill/testing/drills.ts';
import { askTrainer } from '../learn/trainer/client.ts';
import { readProfile, samplesIn } from '../testing/released.ts';
import { restoreDatabase } from '../simulation/worker/testing/stored-database.ts';
import { createProfile } from '../console/datacenters/testing/browser.ts';
import { createParkedStore } from '../console/datacenters/parked-datacenter.ts';
import { savedDrills } from '../learn/pages/trainer/saved-drills.ts';
import { resultsDesk } from '../learn/pages/trainer/results-desk.ts';

const BASE = new URL('http://lab.test/');

const machinesIn = async (bytes: Blob | null | undefined) => {
  const read = await askFiles('read', [bytes ?? new Blob()]);
  if (!read.ok || !read.past) throw new Error(JSON.stringify(read));
  const lab = await openLab();
  await lab.json('PUT /datacenter', { body: { scenario: savedFile(read.scenario, read.past) } });
  return (await lab.json<{ items: unknown[] }>('GET /vms')).items;
};

describe.each(samplesIn('profile-*'))('given a browser with %s', (path) => {
  const stored = readProfile(path);
  let profile: ReturnType<typeof createProfile>;

  beforeEach(async () => {
    profile = createProfile();
    vi.stubGlobal('document', { baseURI: BASE.href });
    vi.stubGlobal('location', BASE);
    for (const database of stored.databases) await restoreDatabase(profile.databases, database);
  });
  afterEach(() => vi.unstubAllGlobals());

  it('when the imported datacenter is opened from its entry, or after the lesson, then its machines are as they were', async () => {
    const [entry] = await profile.fileStore.list();
    const waiting = await createParkedStore(BASE).get();
    expect(waiting?.about.resume).toMatchObject({ keptAs: entry.id, address: '#/overview' });
    for (const bytes of [await profile.fileStore.fileOf(entry.id), waiting?.bytes])
      expect(await machinesIn(bytes)).toMatchObject(stored.imported.lists['/vms']);
  });

  it("when the trainer's drill is opened from the list and from its link, then it is the one that the progress counts for", async () => {
    const [{ identity, file, draft }] = await savedDrills.list();
    const same = { ok: true, drill: { identity } };
    expect(draft).not.toBeNull();
    expect(await askTrainer('readDrill', [new Blob([JSON.stringify(file)])])).toMatchObject(same);
    expect(await askTrainer('readDrill', [stored.drillLink])).toMatchObject(same);
    const read = readProgress(stored.local['failover-lab progress /']);
    expect(read).toMatchObject({ progress: { lessons: ['what-a-failover-costs'] } });
    expect(read.ok && bestScore(read.progress, identity)).toBe(100);
  });

  it("when Results is opened, then the learner's result keeps its score, and is verified again only if its drill has today's format", async () => {
    const [{ file }] = await savedDrills.list();
    const [{ result }] = (await resultsDesk.list()).rows;
    await resultsDesk.add([]);
    const outcome = Reflect.get(file, 'format') === DRILL_FORMAT ? 'verified' : 'recorded';
    expect((await resultsDesk.list()).rows).toMatchObject([
      { result: { ...result, score: 100 }, check: { outcome, played: { score: 100, passed: true } } },
    ]);
  });

  it("when the trainer's drill is edited, then its draft needs no change, and has the essential checks of its file", async () => {
    const [{ file, draft }] = await savedDrills.list();
    const tried = await askTrainer('tryDraft', [convertedDraft(draft!) as RecordedDraft]);
    const essentialsOf = (one: unknown) => drillFrom(one).checks.map(({ essential }) => essential);
    expect(tried.problems).toEqual([]);
    expect(essentialsOf(tried.file)).toEqual(essentialsOf(file));
  });

  it('when the Assessment is opened, then it has its table and the correction of a unit', async () => {
    const question = await loadQuestion();
    expect(question?.choices).toEqual({ units: { memoryMB: 'MB' } });
    expect(await requestAssessment(question!, new AbortController().signal)).toMatchObject({
      rows: { good: 2 },
    });
  });
});
