/** The option whose proposal was asked for. The Report opens without arguments, and forgets it when it closes. */
import { create } from 'zustand';

export const useProposedKey = create<string | null>(() => null);
