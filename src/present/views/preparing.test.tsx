import { act, cleanup, fireEvent, screen } from '@testing-library/react';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { PlayedStory } from '../../simulation/domain/replay/story.ts';
import { openByBeats } from '../story/open.ts';
import { createSeekableRun } from '../story/seekable-run.ts';
import { fileOf, played } from '../story/testing/files.ts';
import { disconnect } from '../../console/store/window/connection.ts';
import { NoticesProvider } from '../../console/ui/layout/notices.tsx';
import { openConsole } from '../../console/features/faults/testing/console.tsx';
import { Presentation } from './presentation.tsx';
import type { StoryLibrary, StoryPart } from './use-story.ts';

const ID = 'a-dead-node';
const story = played(ID);

const unused = () => Promise.reject(new Error('not part of these tests'));

const root = Object.assign(document.createElement('div'), { id: 'root' });
// The clock of the stage stands still.
beforeEach(() => void vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] }));
afterEach(() => {
  cleanup();
  vi.useRealTimers();
  root.remove();
  disconnect();
});

const firstBeats = (count: number) => {
  const beats = openByBeats(fileOf(ID, 'story'), fileOf(ID, 'datacenter'));
  const part = beats.drop(count - 1).find(() => true)!();
  if (!part.ok) throw new Error('A beat has a mistake.');
  return part;
};

/** Opens the story by its address. The test decides when the rest of it arrives. */
const opened = async (beat: number) => {
  const first = firstBeats(1);
  const part = Promise.withResolvers<StoryPart>();
  const { promise: whole, resolve, reject } = Promise.withResolvers<PlayedStory>();
  const library: StoryLibrary = {
    stories: [{ ...story, id: ID, topic: '' }],
    open: async () => ({
      opening: first.story,
      upcoming: first.upcoming,
      next: part.promise,
      whole,
      createSeekableRun,
      withMoney: unused,
      asFile: unused,
      asPage: unused,
    }),
    toCost: () => {},
    toConsole: async () => {},
    onWatched: () => {},
    leading: [],
    aliases: new Map(),
    FiguresDialog: () => null,
  };
  document.body.append(root);
  history.replaceState(null, '', `#/overview?story=${ID}&beat=${beat}`);
  await act(async () =>
    openConsole({ nodes: 2, vmsPerNode: 1 }).render(
      <NoticesProvider>
        <Presentation library={library} selected={null} onClose={() => {}} />
      </NoticesProvider>,
    ),
  );
  return {
    grow: (count: number) =>
      act(async () => part.resolve({ ...firstBeats(count), next: new Promise(() => {}) })),
    complete: () => act(async () => resolve(story)),
    fail: (message: string) => act(async () => reject(new Error(message))),
  };
};

const press = (key: string) => act(async () => fireEvent.keyDown(document.activeElement!, { key }));
const sentence = () => root.querySelector('h1')!.textContent.replaceAll(/\s+/g, ' ').trim();
const beatShown = () => root.querySelector<HTMLElement>('.stage')!.dataset.beat;

describe('a story whose later beats are being prepared', () => {
  it('when Next is pressed, then the first beat stays with all titles, and the second follows when it is ready', async () => {
    const { complete } = await opened(1);
    await press('PageDown');
    expect([beatShown(), sentence()]).toEqual(['1', story.beats[0].result]);
    expect(root.querySelectorAll('.stage-beats button')).toHaveLength(story.beats.length);
    expect(root.querySelector('.stage-badge')!.textContent).toBe('Preparing…');
    await complete();
    expect([beatShown(), sentence()]).toEqual(['2', story.beats[1].screen]);
  });

  it('when the second beat is ready, then Next goes on to it, and only the third is waited for', async () => {
    const { grow, complete } = await opened(1);
    await press('PageDown');
    await grow(2);
    expect([beatShown(), sentence()]).toEqual(['2', story.beats[1].screen]);
    await press('PageDown');
    await press('PageDown');
    expect([beatShown(), root.querySelector('.stage-badge')!.textContent]).toEqual(['2', 'Preparing…']);
    await complete();
    expect(beatShown()).toBe('3');
  });

  it('when Next is pressed four times, then only the second beat follows', async () => {
    const { complete } = await opened(1);
    for (let presses = 0; presses < 4; presses += 1) await press('PageDown');
    await complete();
    expect([beatShown(), sentence()]).toEqual(['2', story.beats[1].screen]);
  });

  it('when the key of a question of a later beat is pressed, then it is asked when it is ready', async () => {
    const { complete } = await opened(1);
    await press('1');
    await complete();
    expect(root.textContent).toContain(story.beats.flatMap(({ whatIfs }) => whatIfs)[0].question);
  });

  it('given the address of a later beat, then no other picture is shown before it', async () => {
    const { complete } = await opened(4);
    expect([beatShown(), sentence()]).toEqual([undefined, 'Preparing the story…']);
    await complete();
    expect([beatShown(), sentence()]).toEqual(['4', story.beats[3].result]);
  });

  it('given a mistake in a later beat, then the story leaves the stage, and the menu names the mistake', async () => {
    const { fail } = await opened(1);
    await fail('beats[3]: The claim is false.');
    expect(screen.getByRole('alert').textContent).toBe('beats[3]: The claim is false.');
    expect(sentence()).toBe('Choose a story');
  });
});
