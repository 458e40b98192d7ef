/** Sites, and the links between them. */
import type { SiteId, SiteLinkId } from '../ids.ts';
import type { SiteFailover } from '../sites/failover.ts';

/** A building with its own power and its own lines. Hosts, arrays and physical servers name their site. */
export type Site = {
  id: SiteId;
  name: string;
  /** The servers of file share witnesses in this site: FS1 for `\\FS1\Witness`. */
  fileServers: string[];
  /** The site is lost: nothing in it has power, and its lines are dead. */
  down: boolean;
  /** The running or the last failover away from this site. */
  failover: SiteFailover | null;
  /** A destroyed site is also `down`. */
  damage?: 'destroyed' | undefined;
};

/** The line that carries heartbeats and replication. Two sites without one reach each other over lines that do not fail. */
export type SiteLink = {
  id: SiteLinkId;
  name: string;
  between: [SiteId, SiteId];
  /** Mbit/s. */
  mbits: number;
  km: number;
  /** The line itself is cut. It also carries nothing while one of its sites is down. */
  cut: boolean;
};

/** `own`: the company has the place anyway, as it has every site without hosts. */
export type ScenarioSite = Pick<Site, 'name' | 'fileServers'> & { own?: boolean | undefined };
export type ScenarioSiteLink = Pick<SiteLink, 'name' | 'mbits' | 'km'> & { between: string[] };
