/** Gives each cluster one name, and finds the cluster for tables that name none. */
import { nameKey } from '../../../../../simulation/domain/names.ts';
import type { InventoryCluster, InventoryMachine } from '../../inventory.ts';
import type { Fact, FactOrigin } from '../facts.ts';
import { withoutDomain } from './names.ts';

/** The name for a cluster that no table names. */
const UNNAMED = 'Cluster';

const noCluster = (name: string, { platform }: FactOrigin): InventoryCluster => ({
  name,
  platform,
  os: null,
  witness: null,
  witnessWorks: null,
  haEnabled: null,
  admissionControl: null,
  hostCount: null,
  driveLetters: null,
  sameSubnetDelayMs: null,
  sameSubnetThreshold: null,
  crossSubnetDelayMs: null,
  crossSubnetThreshold: null,
  dynamicQuorum: null,
  drainOnShutdown: null,
  quarantineThreshold: null,
  resiliencyPeriodSeconds: null,
  storageSpacesDirect: null,
});

const shortName = ({ cluster, origin }: Fact): string =>
  origin.platform === 'hyper-v' ? withoutDomain(cluster!) : cluster!;

/** VMware allows the same cluster name in each of these scopes. The wider scope comes first. */
const SCOPES = ['server', 'datacenter'] as const;

const words = (text: string) => ` ${text.toLowerCase().replaceAll(/[^\p{L}\d]+/gu, ' ')} `;

export class Clusters {
  readonly #byKey = new Map<string, InventoryCluster>();
  /** For each scope, the name keys that occur in more than one server or datacenter. */
  readonly #shared = { server: new Set<string>(), datacenter: new Set<string>() };
  /** The clusters that each table of Hyper-V names, in the order of the tables. */
  readonly #named: { origin: FactOrigin; names: Set<string> }[];

  readonly #fileNames: readonly string[];

  constructor(facts: readonly Fact[], fileNames: readonly string[]) {
    this.#fileNames = fileNames;
    const named = facts.filter(({ cluster }) => cluster !== null);
    for (const scope of SCOPES) {
      const within = named.filter((fact) => fact[scope]);
      for (const [key, same] of Map.groupBy(within, (fact) => nameKey(this.#nameOf(fact) ?? '')))
        if (new Set(same.map((fact) => nameKey(fact[scope]!))).size > 1) this.#shared[scope].add(key);
    }
    const ofHyperV = named.filter(({ origin }) => origin.platform === 'hyper-v');
    this.#named = [...Map.groupBy(ofHyperV, ({ origin }) => origin)]
      .map(([origin, all]) => ({ origin, names: new Set(all.map((fact) => this.named(fact)!.name)) }))
      .sort((a, b) => a.origin.table - b.origin.table);
  }

  get all(): InventoryCluster[] {
    return [...this.#byKey.values()];
  }

  #get(name: string, origin: FactOrigin): InventoryCluster {
    const key = nameKey(name);
    if (!this.#byKey.has(key)) this.#byKey.set(key, noCluster(name, origin));
    const cluster = this.#byKey.get(key)!;
    cluster.platform ??= origin.platform;
    return cluster;
  }

  /**
   * Returns the cluster's name, with its server or datacenter if other clusters share the name. Null if the fact lacks
   * that qualifier.
   */
  #nameOf(fact: Fact): string | null {
    let name = shortName(fact);
    for (const scope of SCOPES) {
      if (!this.#shared[scope].has(nameKey(name))) continue;
      if (!fact[scope]) return null;
      name += ` (${fact[scope]})`;
    }
    return name;
  }

  /** Whether the fact uses a name that several clusters share, without saying which cluster it means. */
  isAmbiguous(fact: Fact): boolean {
    return fact.cluster !== null && this.#nameOf(fact) === null;
  }

  /** Returns a cluster's default restart priority, for machines without their own. */
  priorityIn(name: string | null): InventoryMachine['priority'] {
    return (name !== null && this.#byKey.get(nameKey(name))?.priority) || null;
  }

  named(fact: Fact): InventoryCluster | null {
    const name = fact.cluster === null ? null : this.#nameOf(fact);
    return name === null ? null : this.#get(name, fact.origin);
  }

  /** Returns the cluster of a fact that must have one, inferring it if the fact names none. */
  of(fact: Fact): InventoryCluster {
    return this.named(fact) ?? this.#get(this.#meantIn(fact.origin) ?? UNNAMED, fact.origin);
  }

  /** Whether a Hyper-V fact names no cluster and could belong to several. */
  isUnclear({ cluster, origin }: Fact): boolean {
    return (
      cluster === null && origin.platform === 'hyper-v' && this.#named.length > 0 && !this.#meantIn(origin)
    );
  }

  /** Returns the Hyper-V clusters whose names appear in a file's name. */
  inNameOf(file: number): string[] {
    const own = words(this.#fileNames[file]?.split(/[\\/]/).at(-1) ?? '');
    const all = new Set(this.#named.flatMap(({ names }) => [...names]));
    return [...all].filter((name) => own.includes(words(name)));
  }

  /**
   * Infers a table's cluster: the last one named before it in its file, else the only one in its file, in all files, or
   * in the file's name.
   */
  #meantIn(origin: FactOrigin): string | undefined {
    const inFile = this.#named.filter((it) => it.origin.file === origin.file);
    const before = inFile.filter((it) => it.origin.table <= origin.table).slice(-1);
    const choices = [before, inFile, this.#named].map(
      (tables) => new Set(tables.flatMap(({ names }) => [...names])),
    );
    const ofFile = new Set(this.inNameOf(origin.file));
    const [name] = [...choices, ofFile].find(({ size }) => size === 1) ?? [];
    return name;
  }
}
