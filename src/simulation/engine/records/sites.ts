/** Factories for site and site link records. */
import type { RecordInput } from '../../domain/records/record-input.ts';
import type { Site, SiteLink } from '../../domain/records/sites.ts';

export const newSite = (input: RecordInput<Site, 'id' | 'name'>): Site => ({
  id: input.id,
  name: input.name,
  fileServers: input.fileServers ?? [],
  down: input.down ?? false,
  failover: input.failover ?? null,
  damage: input.damage ?? undefined,
});

export const newSiteLink = (
  input: RecordInput<SiteLink, 'id' | 'name' | 'between' | 'mbits' | 'km'>,
): SiteLink => ({
  id: input.id,
  name: input.name,
  between: input.between,
  mbits: input.mbits,
  km: input.km,
  cut: input.cut ?? false,
});
