/** "Copy report": what a developer needs to know about an error, as one text. */
import { createContext, useContext } from 'react';

const messageOf = (error: unknown): string =>
  error instanceof Error ? error.message : (JSON.stringify(error) ?? String(error));

/** Returns the message of any thrown value, and its stack trace if it has one. */
export const errorText = (error: unknown): { message: string; trace: string } => ({
  message: messageOf(error),
  trace: error instanceof Error ? (error.stack ?? '') : '',
});

/** Returns what the window was showing, for the error report. */
export type ErrorCircumstances = () => Record<string, unknown>;

const reportOf = (error: unknown, circumstances: ErrorCircumstances): string => {
  const { message, trace } = errorText(error);
  // The address of a story has the cost of an hour that its audience chose.
  const address = location.hash.replace(/&hour=[^&]*/, '');
  return JSON.stringify({ error: `${message}\n${trace}`, address, ...circumstances() });
};

const CircumstancesContext = createContext<ErrorCircumstances>(() => ({}));
export const CircumstancesProvider = CircumstancesContext.Provider;

export const useErrorReport = (error: unknown): string => reportOf(error, useContext(CircumstancesContext));
