import { act, cleanup, render } from '@testing-library/react';
import { afterEach, describe, expect, it } from 'vitest';
import type { Scene } from '../../simulation/domain/replay/story.ts';
import { STORIES } from '../story/catalog.ts';
import { createSeekableRun } from '../story/seekable-run.ts';
import { played } from '../story/testing/files.ts';
import { DatacenterProvider } from '../../console/store/hooks.tsx';
import { StageFigures } from './figures.tsx';
import { Scenery } from './scenery.tsx';
import { Talk } from './talk.ts';
import { claimsOf } from './testing/claims.ts';
import { Seen } from './testing/seen.ts';
import { withPanes } from '../../console/features/map/testing/drawn.tsx';

const TICK_MS = 1_500;

afterEach(cleanup);
withPanes();

const stageOf = (talk: Talk) => {
  const position = talk.position.getState();
  return (
    <DatacenterProvider store={position.seekableRun.store}>
      <style>{'.map-pane, .stage-picture { font-size: 12px }'}</style>
      <StageFigures figures={position.figures} />
      <Scenery position={position} selected={null} onPick={() => {}} />
    </DatacenterProvider>
  );
};

/** Plays the scene. Each claim of its first sentence must hold while that is shown, and those of its result at its end. */
const faultsOf = (talk: Talk, { screen, result, from, to }: Scene): string[] => {
  const [first, last] = [screen, result].map((sentence) =>
    claimsOf(sentence, talk.position.getState().scenario),
  );
  let open = first.claims;
  // Without a claim to look for on the way, only the end is drawn.
  if (open.length === 0 && talk.position.getState().at < to) talk.next();
  const { container, rerender } = render(stageOf(talk));
  const seen = new Seen(container);
  const show = (step: () => unknown) =>
    act(() => {
      step();
      rerender(stageOf(talk));
    });
  while (talk.position.getState().at < to) {
    open = open.filter(({ holds }) => !holds(seen));
    show(() => (open.length > 0 ? talk.tick(TICK_MS) : talk.next()));
  }
  const atEnd = from === to || result !== screen ? last.claims.filter(({ holds }) => !holds(seen)) : [];
  cleanup();
  return [
    ...[...(from === to ? [] : open), ...atEnd].map(({ phrase }) => `Not drawn: ${phrase}`),
    ...first.forgotten.map((thing) => `No phrase in testing/phrases covers "${thing}" in: ${screen}`),
    ...last.forgotten.map((thing) => `No phrase in testing/phrases covers "${thing}" in: ${result}`),
  ];
};

describe('the sentences of the stories', () => {
  it.each(STORIES)(
    'given $title, then each thing that a beat or an answer names is drawn as it claims',
    ({ id }) => {
      const talk = new Talk(played(id), createSeekableRun);
      const faults = talk.story.beats.flatMap((beat, i) => {
        talk.play(i);
        const own = faultsOf(talk, beat);
        const answers = beat.whatIfs.flatMap((whatIf) => {
          talk.ask(whatIf);
          return faultsOf(talk, whatIf.scene);
        });
        return [...own, ...answers];
      });
      expect(faults).toEqual([]);
    },
  );

  it('given a story that is not plain, when small machines restart, then each has a name', () => {
    const talk = new Talk(played('a-dead-node'), createSeekableRun);
    talk.showAt(2);
    const moving = new Seen(render(stageOf(talk)).container).all('[data-kind=vm][data-state=moving]');
    expect(moving.map((tile) => tile.matches('.map-tile'))).toEqual([true, true, true, true]);
  });

  it('given a sentence that the picture does not show, or that names something new, then that is found', () => {
    const story = played('a-dead-node');
    const untrue = { ...story.beats[0], result: 'Two servers are dead. A switch and HVNODE03 burn.' };
    expect(faultsOf(new Talk(story, createSeekableRun), untrue)).toEqual([
      'Not drawn: Two servers are dead',
      expect.stringContaining('"switch"'),
      expect.stringContaining('"HVNODE03"'),
    ]);
  });
});
