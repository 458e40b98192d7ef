/** Provides the other versions of the datacenter. It is separate from its hooks, which the first view does not need. */
import { createContext } from 'react';
import type { OtherVersions } from '../../simulation/domain/versions/other-versions.ts';

export const VersionsContext = createContext<() => Promise<{ versions: OtherVersions }>>(() =>
  Promise.reject(new Error('no VersionsContext above this component')),
);
