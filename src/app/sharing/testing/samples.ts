/** The content of shared files, made from what comes with the app. */
import { AGENDA_FORMAT } from '../../../simulation/domain/exercise/formats.ts';
import { drillJson } from '../../../learn/drill/testing/drills.ts';
import { packedStory } from '../../../present/story/pack.ts';
import { datacentersOf, fileOf } from '../../../present/story/testing/files.ts';
import type { SharedContent } from '../../../simulation/replay/files/shared-file.ts';

const contentOf = (kind: SharedContent['kind'], file: object): SharedContent => ({
  kind,
  title: String(Reflect.get(file, 'title')),
  file: new Blob([JSON.stringify(file)]),
});

export const sharedStory = (id: string): SharedContent => {
  const others = datacentersOf(id);
  const files = { story: fileOf(id, 'story'), datacenter: others.get('datacenter.json'), others };
  return contentOf('story', packedStory(files, {}, false).file);
};

export const sharedDrill = (id: string): SharedContent => contentOf('drill', drillJson(id));

export const sharedAgenda = (items: (string | object)[]): SharedContent =>
  contentOf('agenda', { format: AGENDA_FORMAT, title: 'An afternoon', items });
