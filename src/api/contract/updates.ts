/** The settings of a rolling update. */
import {
  AFTER_UPDATE_CHOICES,
  AFTER_UPDATE_WORDS,
  UPDATE_CHOICES,
  UPDATE_WORDS,
  USUAL_UPDATE,
} from '../../domain/hosts/updates.ts';
import { z } from './schema.ts';

export const updateSettings = {
  updates: z.enum(UPDATE_CHOICES).default(USUAL_UPDATE.updates).meta({
    title: 'Updates',
    description: 'Which updates are approved and installed',
    'x-words': UPDATE_WORDS,
  }),
  afterward: z.enum(AFTER_UPDATE_CHOICES).default(USUAL_UPDATE.afterward).meta({
    title: 'Afterward',
    description: 'Which virtual machines move back after the last node, which is empty then',
    'x-words': AFTER_UPDATE_WORDS,
  }),
};
