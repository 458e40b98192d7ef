/** Prints the story on the stage, or saves it as a file or an HTML file. One with real names or entered money asks first. */
import { useEffect, useState } from 'react';
import { hasPresenterMoney } from '../../../simulation/domain/business-figures/entered-money.ts';
import type { PlayedStory } from '../../../simulation/domain/replay/story.ts';
import { exportData } from '../../../console/ui/export/export-data.ts';
import { Talk, type TalkPosition } from '../talk.ts';
import type { PresentationState } from '../use-presentation.ts';
import type { OpenedStory } from '../use-story.ts';
import type { PrintoutProps } from './printout.tsx';

const nextTask = () => new Promise((resolve) => setTimeout(resolve));

export const useTakeAway = ({ talk, position, story: { opened, money, isLoading } }: PresentationState) => {
  const [printing, setPrinting] = useState<PrintoutProps | null>(null);
  useEffect(() => {
    const end = () => setPrinting(null);
    addEventListener('afterprint', end);
    return () => removeEventListener('afterprint', end);
  }, []);
  const hour = position?.hour;
  // Each export asks about what it has: the file lacks the presenter's money, and only a printout has the chosen hour.
  const storyFile = opened?.isReal === true;
  const storyPage = storyFile || hasPresenterMoney(money);
  const isReal = { storyFile, storyPage, storyPrint: storyPage || hour !== undefined };

  const printout = (story: PlayedStory, form: PrintoutProps['form'], chosenHour?: number) => ({
    // Neutral pages are drawn from a renamed story, because a picture shortens names beyond recognition.
    print: (text: string) => text,
    draw: async () => {
      const copy = new Talk(story, opened!.createSeekableRun);
      const stills: TalkPosition[] = [];
      for (const beat of form === 'handout' ? [] : story.beats.keys()) {
        await nextTask();
        stills.push(copy.still(beat, chosenHour));
      }
      await new Promise<void>((onDrawn) => setPrinting({ story, hour: chosenHour, form, stills, onDrawn }));
      // The pictures have measured their room, and are drawn again for it.
      await nextTask();
    },
  });

  const save = (
    kind: 'storyFile' | 'storyPage',
    write: (isNeutral: boolean) => ReturnType<OpenedStory['asPage']>,
  ) =>
    exportData({
      kind,
      isReal: isReal[kind],
      real: async () => {
        const { names: _, ...content } = await write(false);
        return content;
      },
      neutral: () => write(true),
    });
  // The browser's own command prints the handout, if the story has one.
  const resting: PrintoutProps | null =
    talk?.isComplete && !isLoading ? { story: talk.story, hour, form: 'handout', stills: [] } : null;
  return {
    printed: printing ?? resting,
    print: (form: PrintoutProps['form']) =>
      exportData({
        kind: 'storyPrint',
        isReal: isReal.storyPrint,
        real: () => printout(talk!.story, form, hour),
        neutral: async () => {
          const { story, names } = await opened!.withNeutralNames(money);
          return { ...printout(story, form), names };
        },
      }),
    save: () =>
      save('storyFile', async (isNeutral) => ({ ...(await opened!.asFile(isNeutral)), extension: 'json' })),
    share: () => save('storyPage', (isNeutral) => opened!.asPage(isNeutral, money)),
  };
};

export type TakeAway = ReturnType<typeof useTakeAway>;
