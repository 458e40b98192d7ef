/** The parts of a journey that run only with `MODE=thorough`. A whole journey says so with `@weekly` in its title. */
import { test } from '@playwright/test';
import { IS_THOROUGH } from '../src/testing/sample-size.ts';

/** A step that repeats a check, or whose behavior has a unit test. No ordinary step may depend on it. */
export const weeklyStep = async (title: string, body: () => Promise<void>): Promise<void> => {
  if (IS_THOROUGH) await test.step(title, body);
};

/** Further cases for a check that CI already makes with another one. */
export const weeklyCases = <T>(cases: readonly T[]): readonly T[] => (IS_THOROUGH ? cases : []);
