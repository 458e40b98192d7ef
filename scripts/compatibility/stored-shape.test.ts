import { describe, expect, it } from 'vitest';
import { WORLD_VERSION } from '../../src/simulation/engine/kernel/world.ts';
import { changes, keptShape, lostNames, shapeOf, storedShape } from './stored-shape.ts';

describe('the shape of what is stored', () => {
  it('given the version that it was written down for, when the types are read, then no field has changed (else: raise WORLD_VERSION, then npm run docs:generate)', () => {
    const kept = keptShape();
    expect(changes(kept.shape, storedShape())).toEqual([]);
    expect(kept.version).toBe(WORLD_VERSION);
  });

  it('given the names by which rules and events are stored, when they are looked up, then each is there (else: name the new one in RENAMED of upgrades.ts)', () => {
    expect(lostNames(keptShape().names)).toEqual([]);
  });
});

const FILES = {
  'a.ts': `
    import type { Disk, Phase } from './b.ts';
    export type Vm = {
      /** Its name. */
      name: string;
      disks: Disk[];
      phase: Phase;
      limits: { cpu: number } | null;
    };`,
  'b.ts': `
    export type Disk = { sizeMB: number; parent?: string };
    type Common = { since: number };
    export type Phase = { kind: 'off' } | ({ kind: 'running'; on: string } & Common);`,
};

describe('a change of the shape', () => {
  const shapeWith = (from: string, to: string) => {
    const files = Object.fromEntries(
      Object.entries(FILES).map(([name, code]) => [name, code.replace(from, to)]),
    );
    return shapeOf([['a.ts', 'Vm']], (path) => files[path]);
  };
  const before = shapeWith('', '');

  it.each([
    [
      'a field that is added',
      'name: string;',
      'name: string; notes: string[];',
      'Vm.notes was added (string[])',
    ],
    ['one that is removed', 'name: string;', '', 'Vm.name was removed'],
    ['another type', 'name: string;', 'name: string | null;', 'Vm.name was string, is string | null'],
    [
      'one in an object within',
      'cpu: number',
      'cpu: number; ram: number',
      'Vm.limits.ram was added (number)',
    ],
    ['one of another file', 'sizeMB: number', 'sizeGB: number', 'Disk.sizeGB was added (number)'],
    ['one that may be missing', 'parent?: string', 'parent: string', 'Disk.parent was added (string)'],
    [
      'one of a variant',
      "'running'; on: string",
      "'running'; on: string; by: string",
      'Phase(running).by was added (string)',
    ],
    ['one that several have', 'since: number', 'since: string', 'Common.since was number, is string'],
  ])('given %s, when the shapes are compared, then the field is named', (_, from, to, told) => {
    expect(changes(before, shapeWith(from, to))).toContain(told);
  });

  it.each([
    ['a comment', 'Its name.', 'What an administrator called it.'],
    ['another format', 'cpu: number', 'cpu:\n number'],
  ])('given only %s, when the shapes are compared, then they are the same', (_, from, to) => {
    expect(changes(before, shapeWith(from, to))).toEqual([]);
  });
});
