/** The menu of the stage. It is one list, so that the two buttons of a clicker reach every entry. */
import type { IconName } from '../../console/ui/controls/icons.tsx';
import type { Sketch } from '../../simulation/domain/faults/sketch.ts';
import { sketchesOf } from './sketches.ts';
import { PREPARING } from './preparing.tsx';
import type { TakeAway } from './print/use-take-away.ts';
import { isClosing } from './talk.ts';
import type { PresenterCommand, PresenterCommands } from './use-commands.ts';
import type { PresentationState } from './use-presentation.ts';
import { chooseFiles } from './windows.ts';
import { BRING_BACK } from './recovery-offers.ts';

/** An entry that opens a story or a datacenter has a `picture` of it, or else an icon. */
export type StageMenuEntry = PresenterCommand & {
  id: string;
  about?: string;
  topic?: string;
  picture?: readonly Sketch[] | IconName;
};
/** Sections with the same `column` are stacked. */
export type StageMenuSection = { title: string; entries: StageMenuEntry[]; column?: string };
export type AudienceRequestEntries = { breaks: StageMenuEntry[]; waysBack: StageMenuEntry[] };

export const ALL_STORIES = 'All stories';

/** Returns all questions of the story, those of the current beat first, because the audience may ask at any time. */
export const storyQuestionsOf = ({ talk, position, attempt }: PresentationState): StageMenuEntry[] => {
  if (!talk?.isComplete || !position) return [];
  return talk.questions(position.beat).map((whatIf, i) => ({
    id: `question ${i}`,
    label: whatIf.question,
    key: i < 9 ? String(i + 1) : undefined,
    run: () => attempt(() => talk.ask(whatIf)),
  }));
};

const entriesOf = (...all: (Omit<StageMenuEntry, 'id'> | false | null | undefined)[]): StageMenuEntry[] =>
  all.flatMap((entry) => (entry ? [{ ...entry, id: entry.label }] : []));

const storyEntries = (show: PresentationState): StageMenuEntry[] => {
  const { talk, story, library, attempt } = show;
  if (!talk)
    return entriesOf(
      story.waiting && {
        label: 'Return to the story',
        about: story.waiting.story.title,
        picture: sketchesOf(story.waiting.story),
        run: () => attempt(story.resume),
      },
    );
  if (!talk.isComplete) return entriesOf({ label: PREPARING, run: () => {} });
  return [
    ...storyQuestionsOf(show),
    ...entriesOf(
      {
        label: 'Play freely',
        about: 'Cut the power to any host in a copy. The story is paused.',
        run: () => attempt(() => talk.playFreely()),
      },
      story.opened?.takes?.kind === 'entered' && {
        label: 'Change all figures…',
        about:
          'Enter a currency, employees, sales or prices for this story. The open datacenter does not change.',
        run: () => show.setCover('amounts'),
      },
      story.opened?.takes?.kind === 'amounts' && {
        label: 'Change the amounts…',
        about: 'Enter what an hour of downtime costs, and how long a repair takes.',
        run: () => show.setCover('amounts'),
      },
      story.opened?.takes &&
        story.earlierMoney && {
          label: 'Use the figures from last time',
          about: 'They were entered in an earlier visit, perhaps for another audience.',
          run: () => attempt(() => story.setMoney(story.earlierMoney!)),
        },
      !show.isReadOnly && {
        label: 'Continue in the console',
        about: 'Opens this moment in the console. The open datacenter is kept under File, Open.',
        run: () =>
          attempt(() => library.toConsole(talk.soFar()).then(show.windows.second ? story.hide : show.leave)),
      },
    ),
  ];
};

const takeAwayEntries = (
  { talk, story, library, attempt }: PresentationState,
  takeAway: TakeAway,
): StageMenuEntry[] =>
  talk?.isComplete
    ? entriesOf(
        talk.story.beats.some(isClosing) && {
          label: 'Print the handout…',
          about: 'The story on one page, with the cost of an hour that was chosen.',
          run: () => attempt(() => takeAway.print('handout')),
        },
        {
          label: 'Print the slides…',
          about: 'One page for each beat. Choose a PDF printer to get a file.',
          run: () => attempt(() => takeAway.print('slides')),
        },
        {
          label: 'Print with notes…',
          about: 'The slides, each above your notes.',
          run: () => attempt(() => takeAway.print('notes')),
        },
        {
          label: 'Share the story…',
          about: 'One HTML file, which opens at this story in a browser.',
          run: () => attempt(takeAway.share),
        },
        {
          label: 'Save the story…',
          about: 'One file, which you can edit, and show again with Open your own story.',
          run: () => attempt(takeAway.save),
        },
        story.id !== null &&
          !story.opened?.shared &&
          talk.story.beats.some(isClosing) && {
            label: 'Present your own decision…',
            about: 'This story is an example. In Options, choose your targets, then Present it.',
            run: library.toCost,
          },
      )
    : [];

export const menuOf = (
  show: PresentationState,
  commands: PresenterCommands,
  requests: AudienceRequestEntries,
  takeAway: TakeAway,
): StageMenuSection[] => {
  const { talk, story, library, attempt, screen, lead } = show;
  const closing = <Command extends PresenterCommand>(command: Command) => ({
    ...command,
    run: () => attempt(command.run),
  });
  const ofStage = [
    closing(commands.fullScreen),
    { ...commands.window, about: 'With a second window on the projector, your notes stay in the first one.' },
    commands.leave,
  ];
  if (lead)
    return [
      { title: 'This exercise', entries: lead.entries.map(closing) },
      { title: 'Stage', entries: entriesOf(...ofStage) },
    ];
  const stories = library.stories.map(({ id, title, takes, shows, topic, sketch }): StageMenuEntry => ({
    id,
    topic,
    label: title,
    about: `${shows} (${takes})`,
    // A shared story is not known until it has been opened.
    picture: sketch ?? (story.last?.id === id ? sketchesOf(story.last.story) : 'folder'),
    run: () => attempt(() => story.open(id)),
  }));
  if (show.section === ALL_STORIES) return [{ title: ALL_STORIES, entries: stories }];
  const leading = library.leading.map((id) => stories.find((one) => one.id === id)!);
  const more = entriesOf(
    {
      label: `${ALL_STORIES}…`,
      about: `All ${stories.length} stories, by topic.`,
      picture: 'book',
      run: () => show.openMenu(null, ALL_STORIES),
    },
    library.onTabletop && {
      label: 'Tabletop exercise…',
      about:
        'The room decides after an attack on a wholesaler. For your own company, start it from a runbook in Risks.',
      picture: 'user',
      run: () => attempt(library.onTabletop!),
    },
  );
  const own = entriesOf(
    {
      label: 'Show the open datacenter',
      about: 'Break and repair any part in front of the audience.',
      picture: [show.openSketch],
      run: () => attempt(story.hide),
    },
    {
      label: 'Open your own story…',
      about: 'Choose a saved story, or a story together with its datacenters.',
      picture: 'folder',
      run: () => chooseFiles(screen, (files) => attempt(() => story.open(files))),
    },
  );
  if (show.isOpening && show.section === null)
    return [
      { title: 'Stories', entries: leading },
      { title: 'More', entries: [...more, ...own, ...storyEntries(show)], column: 'Stories' },
    ];
  const stage = entriesOf(...own, commands.film && closing(commands.film), ...ofStage);
  const all = [
    { title: talk ? 'This story' : 'Last story', entries: storyEntries(show) },
    { title: 'Stories', entries: [...leading, ...more] },
    { title: 'Break', entries: requests.breaks },
    { title: BRING_BACK, entries: requests.waysBack, column: 'Break' },
    { title: 'Stage', entries: stage },
    { title: 'Take away', entries: takeAwayEntries(show, takeAway), column: 'Stage' },
  ].filter(({ entries }) => entries.length > 0);
  const only = all.find(({ title }) => title === show.section);
  return only ? [only] : all;
};

/** Returns the entry under the cursor, or the one `steps` entries from it. */
export const entryAt = (
  menu: readonly StageMenuSection[],
  cursor: string | null,
  steps = 0,
): StageMenuEntry => {
  const all = menu.flatMap(({ entries }) => entries);
  return all.at(
    (Math.max(
      0,
      all.findIndex(({ id }) => id === cursor),
    ) +
      steps) %
      all.length,
  )!;
};
