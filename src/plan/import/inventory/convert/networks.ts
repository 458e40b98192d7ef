/** The networks of a datacenter, each of which stands for one switch, and the ports of its hosts. */
import { FreeNames } from '../../../../simulation/domain/text/free-names.ts';
import { STORAGE } from '../../../../simulation/domain/new-datacenter/values.ts';
import { can } from '../../../../simulation/domain/versions/versions.ts';
import { LIMITS } from '../../../../simulation/scenario/limits.ts';
import type { InventoryNetwork } from '../inventory.ts';
import type { HostLinks } from './links.ts';
import type { ConversionContext } from './machines.ts';
import type { DatacenterPart } from './parts.ts';

type Purpose = 'parent' | 'heartbeat' | 'storage' | 'guest';
type Network = { name: string; role: 0 | 1 | 3; subnet: string; purpose: Purpose; gbits?: number };
type Port = { name: string; purpose: Purpose; network?: string };

const ROLES = { parent: 3, heartbeat: 1, storage: 0, guest: 0 } as const;
/** Leaves room for the assumed networks. */
const MAX_NAMED = LIMITS.networks - 7;
const GBITS = 25;
const HBA = 'Fibre Channel port';

export class Networks {
  readonly #source: readonly InventoryNetwork[];
  readonly #context: ConversionContext;
  readonly #names = new FreeNames('Network', [HBA]);
  /** Clusters share the networks that have the same name and purpose. */
  readonly #made = new Map<string, Network>();

  constructor(source: readonly InventoryNetwork[], context: ConversionContext) {
    this.#source = source;
    this.#context = context;
  }

  get all(): Network[] {
    return [...this.#made.values()];
  }

  /** Returns a function that gives the ports of a host of the part. */
  portsOf(part: DatacenterPart): (links: HostLinks) => Port[] {
    const own = this.#ownPorts(part);
    return (links) => this.#portsWith(own, links, part);
  }

  #portsWith(own: readonly Port[], links: HostLinks, part: DatacenterPart): Port[] {
    const { switches, array } = this.#context.settings;
    const source = links.paths ?? this.#context.settings.paths;
    const paths = typeof source === 'string' ? source : source.working + source.dead > 1 ? 'two' : 'one';
    const both = (title: string, count: 'one' | 'two') =>
      count === 'two' ? [`${title} A`, `${title} B`] : [title];
    const port = (purpose: Purpose) => (title: string) => this.#portOn(title, purpose, part);
    const isIscsi = STORAGE[array].fabric.startsWith('iscsi');
    const hasParent = own.some(({ purpose }) => purpose === 'parent');
    // A simulated network has one switch, so a team on two switches is a second network.
    const needsSecond = switches === 'two' && part.isCluster && own.length + (hasParent ? 0 : 1) < 2;
    return [
      ...(hasParent ? [] : [port('parent')('LAN')]),
      ...own,
      ...(needsSecond ? [port('heartbeat')('Cluster')] : []),
      ...both('VM traffic', switches)
        .slice(0, links.hasOneUplink ? 1 : 2)
        .map(port('guest')),
      ...(isIscsi && paths !== 'none' ? both('iSCSI', paths).map(port('storage')) : []),
      // Fibre Channel defaults to two paths if the file lists no port.
      ...(!isIscsi && paths === 'one' ? [{ name: HBA, purpose: 'storage' as const }] : []),
    ];
  }

  /** Returns ports on the heartbeat networks that the files list. */
  #ownPorts(part: DatacenterPart): Port[] {
    const source = this.#source.filter(({ cluster }) => cluster === part.group.cluster?.name);
    const ports = source.flatMap(({ name, role, up }) => {
      if (role !== 'none' && up !== false && this.#made.size < MAX_NAMED)
        return this.#portOn(name, role === 'cluster' ? 'heartbeat' : 'parent', part);
      this.#context.notes.find('unused-network', `${name} of ${part.name}`);
      return [];
    });
    return [...new Map(ports.map((port) => [port.name, port])).values()];
  }

  #portOn(title: string, purpose: Purpose, { os }: DatacenterPart): Port {
    const key = `${purpose} ${title}`;
    const network = this.#made.get(key) ?? {
      name: this.#names.take(title),
      role: ROLES[purpose],
      // Guest networks share a subnet, so a guest keeps its address on either switch.
      subnet: `10.${purpose === 'guest' ? 100 : 10 + this.#made.size}.0.0/16`,
      purpose,
      ...(purpose !== 'storage' && can(os, 'laterHardware') && { gbits: GBITS }),
    };
    this.#made.set(key, network);
    return { name: network.name, purpose, network: network.name };
  }
}
