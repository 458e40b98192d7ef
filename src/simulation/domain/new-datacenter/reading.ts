/** The result of reading a datacenter file, for a form that lets the user edit it. */
import type { FormValues } from './values.ts';

/** A field of the file, and the line where it is or should be, counted from 1. */
export type FieldLocation = { field: string; line: number };
export type LocatedProblem = FieldLocation & { reason: string; next: string };

export type ReadText =
  | {
      ok: true;
      /** Name of the datacenter. */
      name: string;
      /** null: the file has settings that the form cannot show. */
      values: FormValues | null;
      /** Some of those settings. */
      beyond: FieldLocation[];
    }
  | { ok: false; problems: LocatedProblem[] };
