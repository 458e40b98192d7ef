import { describe, expect, it } from 'vitest';
import { datacenter } from '../../engine/testing/datacenters.ts';
import { parseNewScenario, parseScenario } from '../parse.ts';
import { toFile } from '../to-file.ts';

const fileNaming = (name: string) => {
  const scenario = datacenter({
    nodes: 2,
    vmsPerNode: 1,
    vm: (i) => ({ antiAffinity: i === 0 ? [name] : [] }),
  });
  const vm = scenario.vms[0].name;
  return toFile({
    ...scenario,
    name,
    orders: [
      { at: 0, do: 'createCheckpoint', vm, checkpoint: name, description: '' },
      { at: 0, do: 'configureGroup', group: vm, antiAffinity: [name] },
    ],
  });
};

describe.each([
  ['an accent without a letter', '\u0301'],
  ['empty Braille cells', '\u2800 \u2800'],
])('given names of %s', (_, name) => {
  it('when the file is new, then each of them is refused', () => {
    const fields = ['name', 'vms[0].antiAffinity[0]', 'orders[0].checkpoint', 'orders[1].antiAffinity[0]'];
    expect(parseNewScenario(fileNaming(name))).toMatchObject({
      problems: fields.map((field) => ({ field })),
    });
  });

  it('when an earlier version stored the file, then it is read', () => {
    expect(parseScenario(fileNaming(name))).toMatchObject({ ok: true, scenario: { name } });
  });
});

it.each(['#1', '*', '\u{1F680}', '\u0915\u093F'])('given the name %s, then it is accepted', (name) => {
  expect(parseNewScenario(fileNaming(name))).toMatchObject({ ok: true });
});
