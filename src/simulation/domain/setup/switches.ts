/** How many switches connect the virtual machines of some hosts to their users. */
type Port = { name: string; purpose: string; network?: string | null };
type Network = { name: string; purpose: string };
type Wiring = { networks: Network[]; hosts: { name: string; nics: Port[] }[] };

const guestNetworksOf = ({ nics }: Wiring['hosts'][number]): string[] => [
  ...new Set(nics.flatMap(({ purpose, network }) => (purpose === 'guest' && network) || [])),
];

/** Returns the fewest switches that one of these hosts has; 0 if the file lists no such ports. */
export const switchesOf = ({ hosts }: Wiring, names: readonly string[]): number =>
  Math.min(...hosts.filter(({ name }) => names.includes(name)).map((it) => guestNetworksOf(it).length));

const numbered = (stem: string, taken: readonly { name: string }[]): string => {
  let number = 2;
  while (taken.some(({ name }) => name === `${stem} ${number}`)) number += 1;
  return `${stem} ${number}`;
};

/**
 * Connects these hosts to one switch or to two. Their ports for guests alternate between the switches, and a host with
 * only one gets another. A second switch that no host uses any longer is removed.
 */
export const withSwitches = <File extends Wiring>(
  file: File,
  names: readonly string[],
  count: 1 | 2,
): File => {
  const own = new Set(file.hosts.filter(({ name }) => names.includes(name)));
  const used = [...new Set([...own].flatMap(guestNetworksOf))];
  if (used.length === 0) return file;
  const [first, second = numbered(used[0], file.networks)] = used;
  const hosts = file.hosts.map((host) => {
    const ports = host.nics.filter(({ purpose, network }) => purpose === 'guest' && network);
    if (!own.has(host) || ports.length === 0) return host;
    const added = ports.length < count ? [{ ...ports[0], name: numbered('VM', host.nics) }] : [];
    const all = [...ports, ...added];
    const moved = (port: Port) => ({ ...port, network: [first, second][all.indexOf(port) % count] });
    return {
      ...host,
      nics: [...host.nics, ...added].map((port) => (all.includes(port) ? moved(port) : port)),
    };
  });
  const inUse = new Set(hosts.flatMap(guestNetworksOf));
  const like = file.networks.find(({ name }) => name === first)!;
  const networks = [...file.networks, ...(used.includes(second) ? [] : [{ ...like, name: second }])];
  return {
    ...file,
    hosts,
    networks: networks.filter(({ name }) => inUse.has(name) || ![...used, second].includes(name)),
  };
};
