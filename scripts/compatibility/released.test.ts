/** The datacenter files and stories that were written for released versions still open. */
import { describe, expect, it } from 'vitest';
import { readStory, withDatacenter } from '../../src/learn/story/read.ts';
import { parseScenarioText } from '../../src/scenario/parse.ts';
import { readCopy, releasesWith } from './released.ts';

describe.each(releasesWith('datacenters'))('given the datacenter files in released/%s', (folder) => {
  it('when they are opened, then none is refused', () => {
    const files = Object.entries(readCopy(folder, 'datacenters'));
    const refused = files.flatMap(([path, text]) => {
      const read = parseScenarioText(text);
      return read.ok ? [] : read.problems.map(({ field, reason }) => `${path}, ${field}: ${reason}`);
    });
    expect(files).not.toEqual([]);
    expect(refused).toEqual([]);
  });
});

describe.each(releasesWith('stories'))('given the stories in released/%s', (folder) => {
  it.each(Object.entries(readCopy(folder, 'stories')))(
    'when %s is opened, then it is accepted',
    (_, files) => {
      const read = readStory(JSON.parse(files.story));
      expect(read.ok ? withDatacenter(read.story, JSON.parse(files.datacenter)) : read).toMatchObject({
        ok: true,
      });
    },
  );
});
