/** Help: the glossary, and what the search answers to words and event IDs. */
import { cleanup, fireEvent, screen, waitFor, within } from '@testing-library/react';
import { useState } from 'react';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { EVENT_MEANINGS } from '../../simulation/domain/outages/event-meanings.ts';
import { SIM_EVENTS } from '../../simulation/domain/events.ts';
import type { LearnItem } from '../../learn/model/item.ts';
import { kill } from '../../simulation/engine/testing/run.ts';
import { helpFor } from '../../console/features/commands/search/help.ts';
import { openConsole } from '../../console/features/faults/testing/console.tsx';
import { NoticesProvider } from '../../console/ui/layout/notices.tsx';
import { Dialogs } from './dialogs.tsx';
import type { OpenedDialog } from '../parts.tsx';
import { ITEMS } from '../../learn/pages/catalog.ts';
import { SEARCH_ITEMS } from '../../learn/pages/search-items.ts';

afterEach(cleanup);

const SEARCH: OpenedDialog = { kind: 'orders', on: null };
const files = () => Promise.reject(new Error('not part of these tests'));

function HelpWindow({ first, onLearn }: { first: OpenedDialog; onLearn: (asked?: string) => void }) {
  const [opened, open] = useState<OpenedDialog | null>(first);
  const onOpen = (next: OpenedDialog | null) => (next?.kind === 'learn' ? onLearn(next.asked) : open(next));
  return (
    opened && (
      <Dialogs
        {...{ opened, onOpen, files }}
        goTo={() => {}}
        onPresent={() => {}}
        actions={[]}
        apiMode={() => 'page'}
      />
    )
  );
}

const opened = (first: OpenedDialog, isRedacted = false) => {
  const lab = openConsole({ nodes: 3, vmsPerNode: 1, guests: {} });
  kill(lab.engine, 'NODE2');
  lab.engine.runUntil(lab.engine.world.now + 30_000);
  lab.show();
  lab.store.setState({ isRedacted });
  const onLearn = vi.fn<(asked?: string) => void>();
  lab.render(
    <NoticesProvider>
      <HelpWindow first={first} onLearn={onLearn} />
    </NoticesProvider>,
  );
  return onLearn;
};

const found = async (value: string) => {
  fireEvent.change(await screen.findByRole('combobox'), { target: { value } });
  return [...document.querySelectorAll('[role=option]')];
};

describe('the search', () => {
  it('given "what is quorum", then the first result explains it, and opens the glossary there', async () => {
    opened(SEARCH);
    const [first] = await found('What is quorum?');
    expect(first.textContent).toMatch(/^Quorum More than half of all votes/);
    fireEvent.click(first);
    const glossary = await screen.findByRole('region', { name: 'Entries' });
    expect(within(glossary).getAllByRole('term')[0].textContent).toBe('Quorum');
  });

  it.each(['1135', 'event 1135'])(
    'given "%s", then it says what the event means, and leads to those events',
    async (text) => {
      opened(SEARCH);
      const [first] = await found(text);
      // One of the cluster of the hosts, and one of the guest cluster.
      expect(first.textContent).toMatch(
        /^Event 1135 A node was removed .* Show 2 recent events with this ID/,
      );
      fireEvent.click(first);
      await waitFor(() => expect(location.hash).toBe('#/events?q=1135'));
    },
  );

  it.each([
    ['lesson 3', 'why-quorum'],
    ['quorum lesson', 'why-quorum'],
    ['drill electrician', 'the-electrician'],
    ['story quick migration', 'story-quick-migration'],
  ])('given "%s", then the first result begins %s', async (text, id) => {
    const onLearn = opened(SEARCH);
    fireEvent.click((await found(text))[0]);
    await waitFor(() => expect(onLearn).toHaveBeenCalledWith(id));
  });

  it('given the title of a page of the manual, then it opens that page in another tab', async () => {
    const open = vi.spyOn(window, 'open').mockReturnValue(null);
    opened(SEARCH);
    const options = await found('stored formats');
    fireEvent.click(options.find(({ textContent }) => textContent.startsWith('Manual: Stored formats'))!);
    await waitFor(() =>
      expect(open).toHaveBeenCalledWith('manual/stored-formats.html', '_blank', 'noopener'),
    );
  });

  const callbacks = {
    items: SEARCH_ITEMS,
    manualPages: [],
    onWord: () => {},
    onLearn: () => {},
    onEvents: () => {},
  };

  it.each(['Learn', 'Questions', 'Lessons', 'Drills'])('given "%s", then Learn comes first', (text) => {
    const { results, isAsked } = helpFor(text, [], callbacks);
    expect([results[0].title, isAsked]).toEqual(['Learn', true]);
  });

  it('given the title of any item of Learn, then it is among the first three results of Help', () => {
    const isFound = ({ kind, id, title }: LearnItem) =>
      helpFor(title, [], callbacks)
        .results.slice(0, 3)
        .some((result) => result.id === `${kind}-${id}`);
    expect(ITEMS.filter((item) => !isFound(item))).toEqual([]);
  });

  it('given an unfinished drill, then it offers no fault', async () => {
    opened(SEARCH, true);
    expect((await found('')).filter(({ textContent }) => textContent.endsWith('Fault'))).toEqual([]);
    expect((await found('evacuate'))[0].textContent).toMatch(/^Evacuate/);
  });
});

describe('the glossary', () => {
  it('given an everyday word, then it finds the term, which links to its lesson', async () => {
    const onLearn = opened({ kind: 'glossary' });
    fireEvent.change(await screen.findByRole('searchbox'), { target: { value: 'split brain' } });
    expect(screen.getAllByRole('term').map(({ textContent }) => textContent)).toEqual(['Quorum']);
    fireEvent.click(screen.getByRole('button', { name: /^Start the lesson: Why a cluster/ }));
    expect(onLearn).toHaveBeenCalledWith('why-quorum');
  });

  it('given the catalogue of events, then exactly their Windows event IDs have a meaning', () => {
    const ids = Object.values(SIM_EVENTS).flatMap(({ event, resourceEvent, laterEvent }) =>
      [event?.id ?? [], resourceEvent ?? [], laterEvent ?? []].flat(),
    );
    expect(new Set(Object.keys(EVENT_MEANINGS).map(Number))).toEqual(new Set(ids));
  });
});

describe('given an unfinished drill', () => {
  it.each<OpenedDialog>([
    { kind: 'faults' },
    { kind: 'kill', host: null },
    { kind: 'compare' },
    { kind: 'report' },
    { kind: 'share' },
    { kind: 'present' },
    { kind: 'save' },
  ])('when the dialog $kind is opened, then it says that this is hidden', async (dialog) => {
    opened(dialog, true);
    expect((await screen.findByRole('dialog')).textContent).toMatch(
      /hidden.*available again after you choose Finish/,
    );
  });
});
