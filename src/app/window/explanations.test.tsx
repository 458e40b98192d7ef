/** Every word with an explanation, where it stands and what opens. */
import { act, cleanup, fireEvent, render, screen } from '@testing-library/react';
import { globSync, readFileSync } from 'node:fs';
import { afterEach, describe, expect, it } from 'vitest';
import { GLOSSARY, type GlossaryTerm } from '../../simulation/domain/terms/glossary.ts';
import { clusterWord } from '../../console/store/selectors/clusters/cluster-word.ts';
import { Dialog } from '../../console/ui/layout/dialog.tsx';
import { Explained } from '../../console/ui/text/explained.tsx';
import { GlossaryExplanations } from './explanations.tsx';

afterEach(cleanup);

const words = Object.keys(GLOSSARY) as GlossaryTerm[];
const countOf = (text: string): number => text.split(/\s+/).filter(Boolean).length;

/** Where words are placed: beside `word` in the parts of the console, and in the tables that choose one. */
const places = globSync(
  'src/{app,console/features,console/store,plan/*/views,present/views,learn/views}/**/*.{ts,tsx}',
)
  .filter((file) => !file.includes('.test.'))
  .flatMap((file) => {
    const lines = readFileSync(file, 'utf8').split('\n');
    return file.endsWith('-word.ts') ? lines : lines.filter((line) => /\bword\b|explained\(/.test(line));
  })
  .join('\n');

/** The state of the cluster that has the word's name chooses it. */
const whileDeciding: readonly GlossaryTerm[] = (['regroup', 'arbitration'] as const).map((deciding) =>
  clusterWord({ deciding, forced: false }),
);

describe.each(words)('the word %s', (word) => {
  const { title, text, example, today = '' } = GLOSSARY[word];

  it('has a title, an explanation and an example, in about 60 words at most', () => {
    expect([title, text, example].every((part) => part.trim() !== '')).toBe(true);
    expect(countOf(`${text} ${example} ${today}`)).toBeLessThanOrEqual(60);
  });

  it('stands somewhere in the console', () => {
    expect(whileDeciding.includes(word) || new RegExp(`['"]${word}['"]`).test(places)).toBe(true);
  });

  it('opens its explanation on a click, and a screen reader announces it', () => {
    render(
      <>
        <Explained word={word}>{title}</Explained>
        <GlossaryExplanations />
      </>,
    );
    fireEvent.click(screen.getByRole('button', { name: title }));
    const shown = screen.getByRole('tooltip').textContent;
    for (const part of [title, text, example, today]) {
      expect(shown).toContain(part);
      expect(screen.getByRole('status').textContent).toContain(part);
    }
  });
});

describe('an explanation', () => {
  const opened = () =>
    render(
      <>
        <button type="button">
          <span data-word="evacuateNode">Evacuate node…</span>
        </button>
        <Explained word="quorum">Quorum</Explained>
        <GlossaryExplanations />
      </>,
    );
  const press = (key: string) => fireEvent.keyDown(document.activeElement!, { key });

  it('given a button with a use of its own, then F1 explains it and Escape closes that', () => {
    opened();
    act(() => screen.getByRole('button', { name: 'Evacuate node…' }).focus());
    expect(screen.queryByRole('tooltip')).toBeNull();
    press('F1');
    expect(screen.getByRole('tooltip').textContent).toContain('Pauses a node');
    press('Escape');
    expect(screen.queryByRole('tooltip')).toBeNull();
  });

  it('given one that is open, when something else is clicked, then it closes', () => {
    opened();
    fireEvent.click(screen.getByRole('button', { name: 'Quorum' }));
    fireEvent.click(screen.getByRole('tooltip'));
    expect(screen.getByRole('tooltip')).toBeTruthy();
    fireEvent.click(document.body);
    expect(screen.queryByRole('tooltip')).toBeNull();
  });

  it('given a dialog about a word, then F1 explains it, and Escape leaves the dialog open', () => {
    render(
      <>
        <Dialog title="Pause NODE1" word="pauseNode" open onClose={() => expect.unreachable()}>
          <input aria-label="Reason" />
        </Dialog>
        <GlossaryExplanations />
      </>,
    );
    act(() => screen.getByRole('textbox', { name: 'Reason' }).focus());
    press('F1');
    expect(screen.getByRole('dialog').contains(screen.getByRole('tooltip'))).toBe(true);
    press('Escape');
    expect(screen.queryByRole('tooltip')).toBeNull();
  });
});
