/** Where a link to this copy of Failover Lab leads, and who can open it. */
import { isOneFile } from '../../lib/one-file/place.ts';

/** The names by which a computer reaches only itself, as `URL` writes them. */
const LOOPBACK = /^((.+\.)?localhost\.?|127\.[\d.]+|0\.0\.0\.0|\[::1?\]|\[::ffff:7f[\da-f:]+\])$/;

export const isLocalAddress = ({
  protocol,
  hostname,
}: Pick<URL, 'protocol' | 'hostname'> = location): boolean =>
  !/^https?:$/.test(protocol) || LOOPBACK.test(hostname);

export const LOCAL_LINK = 'A link to this copy of Failover Lab opens on this computer only.';

/** Returns the part of a link before its `#`. The `base` of the HTML file only names its storage. */
export const linkStart = (base: URL): string => (isOneFile() ? location.href.split('#', 1)[0] : base.href);
