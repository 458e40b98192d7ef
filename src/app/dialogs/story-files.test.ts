import { expect, it } from 'vitest';
import { loadStory } from './story-files.ts';

const datacenter = new File(['{ "format": "failover-lab/1" }'], 'datacenter.json');

const unused = () => Promise.reject(new Error('not part of this test'));

it.each([
  ['', 'The file is empty.'],
  ['GIF89a', 'The file is a picture.'],
  ['a,b\n1,2', 'The file is a table (CSV).'],
])('given "%s" in place of a story, then a story is asked for', async (content, reason) => {
  await expect(loadStory([new File([content], 'mine'), datacenter], unused)).rejects.toThrow(
    `mine: ${reason} Select a story, a JSON file whose "format" is "failover-lab-story/1", together with its datacenter.`,
  );
});
