/** The hardware and guests that the form offers for each version's era. */
import type { ClusterOs } from '../versions/cluster-os.ts';
import type { GuestKey } from '../machines/guests.ts';
import { can } from '../versions/versions.ts';

const OFFERS = {
  early: {
    memoryGB: [8, 16, 32, 48, 64, 96, 128, 256],
    processors: [8, 16, 24],
    storage: ['sas', 'iscsi', 'fibreChannel'],
    defaultValue: { memoryGB: 32, processors: 16, storage: 'iscsi', volumes: 'luns' },
  },
  later: {
    memoryGB: [32, 64, 128, 256, 384, 512, 768, 1_024, 2_048],
    processors: [32, 64, 128],
    storage: ['hybridIscsi', 'flashIscsi', 'flashFibreChannel'],
    defaultValue: { memoryGB: 256, processors: 64, storage: 'flashIscsi', volumes: 'csv' },
  },
} as const;

export const hardwareOffersFor = (os: ClusterOs) => OFFERS[can(os, 'laterHardware') ? 'later' : 'early'];

type Guests = Record<'server' | 'desktop' | 'linux', GuestKey>;

/** null: the guests in `ROLES` apply. */
export const GUESTS_OF: Record<ClusterOs, Guests | null> = {
  '2008': null,
  '2008R2': null,
  '2012R2': { server: 'windows-2012-r2', desktop: 'windows-10', linux: 'sles-15' },
  '2016': { server: 'windows-2016', desktop: 'windows-10', linux: 'sles-15' },
  '2019': { server: 'windows-2019', desktop: 'windows-11', linux: 'rhel-9' },
  '2022': { server: 'windows-2022', desktop: 'windows-11', linux: 'rhel-9' },
  '2025': { server: 'windows-2025', desktop: 'windows-11', linux: 'ubuntu-24' },
};
