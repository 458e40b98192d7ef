import { describe, expect, it } from 'vitest';
import { parseScenario } from '../../../scenario/parse.ts';
import { toFile } from '../../../scenario/to-file.ts';
import { buildWorld } from '../../build.ts';
import { named } from '../../checks/names.ts';
import { storedForm } from '../../stored/form.ts';
import { readWorld } from '../../stored/read.ts';

const read = (library?: object[]) =>
  parseScenario({ format: 'failover-lab/1', name: 'Lab', hosts: [{ name: 'H1', ramMB: 8_192 }], library });

const scenarioWith = (library?: object[]) => {
  const parsed = read(library);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  return parsed.scenario;
};

const defaultWorld = buildWorld(scenarioWith(), '1');
const SQL = { kind: 'template', name: 'SQL', guest: 'windows-2008-full', app: 'sql-server', ramMB: 4_096 };

describe('the library', () => {
  it('given a file that names none, then it has templates, profiles, a disk and ISO images', () => {
    expect(new Set(Object.values(defaultWorld.library).map(({ kind }) => kind))).toEqual(
      new Set(['template', 'hardwareProfile', 'guestProfile', 'disk', 'iso']),
    );
  });

  it('given a file with items, then they are added, or replace the default ones of the same name', () => {
    const own = [
      { ...SQL, diskType: 'fixed', diskMB: 20_000 },
      { kind: 'hardwareProfile', name: 'Small', ramMB: 512 },
    ];
    const scenario = scenarioWith(own);
    const world = buildWorld(scenario, '1');
    expect(Object.keys(world.library)).toHaveLength(Object.keys(defaultWorld.library).length + 1);
    expect(named(world, 'library', 'Small')?.hardware?.ramMB).toBe(512);
    expect(named(world, 'library', 'SQL')).toMatchObject({ system: { app: 'sql-server' }, filesMB: 20_000 });
    expect(parseScenario(toFile(scenario))).toEqual({ ok: true, scenario });
  });

  it.each([
    ['library[1].name', [SQL, { kind: 'iso', name: 'sql' }]],
    ['library[0].vcpus', [{ ...SQL, guest: 'sles-10', vcpus: 2 }]],
    ['library[0].fileMB', [{ ...SQL, diskMB: 1_000, fileMB: 1_001 }]],
  ])('given a mistake in %s, then the file is refused there', (field, library) => {
    expect(read(library)).toMatchObject({ ok: false, problems: [{ field }] });
  });

  it('given a datacenter that was stored before there was a library, when it is opened, then it has the default one', () => {
    const { records, nextId, ...state } = storedForm(defaultWorld);
    const [{ library: _, ...others }, { libraryItem: __, ...ids }] = [records, nextId];
    const stored = { ...state, records: others, nextId: ids, version: 17 };
    const world = readWorld(stored, scenarioWith());
    expect([world.library, world.nextId]).toEqual([defaultWorld.library, defaultWorld.nextId]);
  });
});
