import type { Resolvers } from '../http/resolver.ts';
import { business } from './business.ts';
import { collections, packedList } from './collections.ts';
import { commands } from './commands.ts';
import { dataProtection } from './data-protection.ts';
import { datacenter } from './datacenter.ts';
import { forecasts } from './forecasts.ts';
import { history } from './history.ts';
import { recovery } from './recovery.ts';
import { settings } from './settings.ts';
import { state } from './state.ts';
import { timeline } from './timeline.ts';

/** One resolver for each operation. Those of actions and collections come from tables, which the compiler cannot follow. */
export const RESOLVERS = {
  ...business,
  ...collections,
  ...commands,
  ...dataProtection,
  ...datacenter,
  ...forecasts,
  ...history,
  ...recovery,
  ...settings,
  ...state,
  ...timeline,
  packedList,
} as unknown as Resolvers;
