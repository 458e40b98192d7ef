/** Holds the draft of a new datacenter: either the form's answers, or a file that was edited by hand. */
import { useEffect, useEffectEvent, useState } from 'react';
import { newDatacenterFileOf } from '../../../simulation/domain/new-datacenter/file.ts';
import { jsonText } from '../../../simulation/domain/new-datacenter/json-text.ts';
import { typicalMix } from '../../../simulation/domain/new-datacenter/mix.ts';
import type { ReadText } from '../../../simulation/domain/new-datacenter/reading.ts';
import {
  withAnswer,
  INITIAL_ANSWERS,
  type FormAnswers,
} from '../../../simulation/domain/new-datacenter/sizing.ts';
import type { FormValues } from '../../../simulation/domain/new-datacenter/values.ts';

/** Parses and validates a datacenter file. The window passes it in, because the reader is large and belongs to no view. */
export type TextReader = (text: string) => Promise<ReadText>;

/** The debounce delay, long enough not to interrupt typing. */
const PAUSE_MS = 300;

const unread = (cause: unknown): ReadText => {
  const reason = cause instanceof Error ? cause.message : String(cause);
  return { ok: false, problems: [{ field: '', line: 1, reason, next: 'Reload the page, then try again.' }] };
};

/** Returns the reader's result for the current text, debounced; null until it is available. */
const useReadText = (text: string, reader: TextReader): ReadText | null => {
  const [last, setLast] = useState<{ text: string; read: ReadText } | null>(null);
  const readNow = useEffectEvent(async () => {
    const read = await reader(text).catch(unread);
    setLast({ text, read });
  });
  useEffect(() => {
    const timer = setTimeout(() => void readNow(), PAUSE_MS);
    return () => clearTimeout(timer);
  }, [text]);
  return last?.text === text ? last.read : null;
};

export type DatacenterDraft = {
  /** Null if the form cannot show the file, or the file has not been read yet. */
  values: FormValues | null;
  following: FormAnswers['following'];
  text: string;
  read: ReadText | null;
  /** Whether the file differs from the one that the dialog began with. */
  isChanged: boolean;
  change: (change: Partial<FormValues>) => void;
  edit: (text: string) => void;
  /** Discards the edited file, and returns to the form's last answers. */
  restoreAnswers: () => void;
};

/** `edited` is null while the file is generated from the answers. */
type Source = { answers: FormAnswers; edited: string | null };

export const useDatacenterDraft = (reader: TextReader, file: object | undefined): DatacenterDraft => {
  const [{ answers, edited }, setSource] = useState<Source>(() => ({
    answers: withAnswer(INITIAL_ANSWERS, { hosts: 4, machines: typicalMix(20) }),
    edited: file === undefined ? null : jsonText(file),
  }));
  const text = edited ?? jsonText(newDatacenterFileOf(answers.values));
  const [firstText] = useState(text);
  const read = useReadText(text, reader);
  const inFile = read?.ok ? read.values : null;
  // The hardware in a file was chosen deliberately, so none of it is resized automatically.
  const shown: FormAnswers | null = edited === null ? answers : inFile && { values: inFile, following: [] };
  return {
    values: shown?.values ?? null,
    following: shown?.following ?? [],
    text,
    read,
    isChanged: text !== firstText,
    change: (change) => setSource({ answers: withAnswer(shown ?? answers, change), edited: null }),
    // Strips the byte order mark that some Windows editors write, which is not valid JSON.
    edit: (next) => setSource({ answers: shown ?? answers, edited: next.replace(/^\uFEFF/, '') }),
    restoreAnswers: () => setSource({ answers, edited: null }),
  };
};
