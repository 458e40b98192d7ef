/** Preload all lazy components, so that a click shows its result immediately. */
import { beforeAll } from 'vitest';
import { loadAllParts } from '../loading/lazy.tsx';

beforeAll(loadAllParts);
