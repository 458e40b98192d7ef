/**
 * Lists the hardware that a suggestion may have: today's with other settings or added parts, and each recipe (standard design),
 * from owned parts or new ones. It does not depend on the targets, so stricter ones can never cost less.
 */
import type { Biller } from '../../bill/worker/biller.ts';
import { worldOfSetup } from '../../bill/worker/biller.ts';
import type { PlayCache } from './play-cache.ts';
import { type Work } from './play-cache.ts';
import type { BuildCache } from './new-designs.ts';
import { builderFor, recipesFor, mergingRecipesFor, type DesignRecipe } from './new-designs.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { localDisksIn } from '../../../simulation/engine/business/figures/open-design.ts';
import { DRIVE_MB } from '../../../simulation/domain/business-figures/designs.ts';
import { type FixCandidate, isTried } from '../../../simulation/domain/replay/applied-change.ts';
import type { Change } from '../../../simulation/domain/replay/changes.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { keptOnVmware, movedToHyperV } from '../../../simulation/replay/setup/platform.ts';
import { HardwareDesign } from './hardware-design.ts';
import { vmsLackingCapacity } from '../../../simulation/domain/import/evidence.ts';
import { findingsOf } from '../../../simulation/domain/import/findings.ts';
import { regroupingsFor, regroupedFile } from './regrouping.ts';
import { openForAnalysis } from '../../risks/worker/open.ts';
import { savedAtStart } from '../../risks/worker/job.ts';
import { Variants } from '../../risks/worker/variants.ts';
import { fixCandidatesFor } from './fixes.ts';
import { keptPlacesOf } from './places.ts';
import { growthScaleIn } from './growth.ts';
import { type BuildDesign, OwnParts } from './own-parts.ts';
import { sumOf } from '../../../lib/format/numbers.ts';

export type DesignTools = { biller: Biller; cache: PlayCache; builds: BuildCache };

/** The assumed number of free drive bays in an owned host. */
const MAX_ADDED_DRIVES = 8;

const drivesByHost = (world: World): Map<string, number> => {
  const pooled = Object.values(world.arrays).flatMap(({ pool }) => pool?.servers ?? []);
  const mirrored = Array.from(localDisksIn(world), ([host, arrays]) => ({
    host,
    drives: 2 * Math.ceil(sumOf(arrays, (it) => world.arrays[it].capacityMB) / DRIVE_MB),
  }));
  return new Map([...pooled, ...mirrored].map(({ host, drives }) => [world.hosts[host].name, drives]));
};

const COPIES = ['replicas', 'standbyHost', 'replicaSite'] as const;

/** A node that leaves its cluster can keep the replicas. If they are added first, they get new hosts, which may be fewer. */
const withCopy = (base: FixCandidate, kind: (typeof COPIES)[number]): FixCandidate[] => {
  const changes = [...base.changes, { kind }];
  const leaves = (change: Change) => Number(change.kind === 'oneNodeLess');
  const orders =
    kind !== 'replicas' && changes.some(leaves)
      ? [changes, changes.toSorted((a, b) => leaves(a) - leaves(b))]
      : [changes];
  return orders.map((it) => ({ ...base, changes: it }));
};

export class DesignList {
  /** Why designs could not be built. */
  readonly leftOut = new Set<string>();
  readonly #tools: DesignTools;
  readonly #stays: boolean;
  /** Today's setup on the platform of these designs. */
  readonly #start: Scenario;
  readonly #world: World;
  readonly #hadDrives: Map<string, number>;

  constructor(tools: DesignTools, stays: boolean) {
    const { today, world, baseline } = tools.biller;
    [this.#tools, this.#stays, this.#hadDrives] = [tools, stays, drivesByHost(world)];
    this.#start = stays
      ? keptOnVmware(today, today)
      : baseline.vmware.size > 0
        ? movedToHyperV(today)
        : today;
    this.#world = this.#start === today ? world : worldOfSetup(this.#start);
  }

  *all(): Work<HardwareDesign[]> {
    const fixed: HardwareDesign[] = [];
    if (this.#tools.biller.baseline.writtenOff.size === 0)
      for (const start of [this.#start, ...this.#regrouped()]) fixed.push(...(yield* this.#fixed(start)));
    return [...fixed, ...(yield* this.#rebuilt())];
  }

  /** Null if an owned host has no room for its drives, or if machines that run today would find no room on Hyper-V. */
  #designOf(setup: Scenario, world = worldOfSetup(setup)): HardwareDesign | null {
    const { today, baseline } = this.#tools.biller;
    const owned = new Set(baseline.owned && today.hosts.map(({ name }) => name));
    const hasBays = drivesByHost(world)
      .entries()
      .every(
        ([name, drives]) => !owned.has(name) || drives - (this.#hadDrives.get(name) ?? 0) <= MAX_ADDED_DRIVES,
      );
    const hasRoom = this.#stays || vmsLackingCapacity(setup.evidence).size === 0;
    return hasBays && hasRoom ? new HardwareDesign(setup, world, this.#tools.biller) : null;
  }

  #onPlatform(setup: Scenario): Scenario {
    return this.#stays ? keptOnVmware(setup, this.#tools.biller.today) : setup;
  }

  /** The single hosts of an import, regrouped into clusters. */
  #regrouped(): Scenario[] {
    const [start, findings] = [this.#start, findingsOf(this.#start)];
    const vmware = this.#stays ? this.#tools.biller.baseline.vmware : new Set<string>();
    return findings
      ? regroupingsFor(start, findings).flatMap(
          (steps) => regroupedFile(this.#world, start, steps, { imported: findings, vmware }) ?? [],
        )
      : [];
  }

  *#fixed(start: Scenario): Work<HardwareDesign[]> {
    const opened = openForAnalysis(savedAtStart(start));
    const variants = new Variants(opened, start);
    const designOf = (fix: FixCandidate) => {
      if (!isTried(fix)) return this.#designOf(start);
      const file = variants.fileWith(fix);
      return 'reason' in file
        ? null
        : this.#designOf(this.#onPlatform({ ...file, applied: [...(start.applied ?? []), fix] }));
    };
    function* designsOf(fixes: readonly FixCandidate[], areBases: boolean): Work<HardwareDesign[]> {
      const designs: HardwareDesign[] = [];
      for (const fix of fixes) {
        const design = designOf(fix);
        if (design && areBases)
          design.buildCopies = () =>
            designsOf(
              COPIES.flatMap((kind) => withCopy(fix, kind)),
              false,
            );
        if (design) designs.push(design);
        yield;
      }
      return designs;
    }
    return yield* designsOf(yield* fixCandidatesFor(opened, start, this.#tools.cache), true);
  }

  *#rebuilt(): Work<HardwareDesign[]> {
    const [{ biller, builds }, start, world] = [this.#tools, this.#start, this.#world];
    const [{ owned, isProposed, vmware, clusterOf }, findings] = [biller.baseline, findingsOf(start)];
    // A new design on VMware would also move the clusters that run Hyper-V today.
    if (this.#stays && clusterOf.values().some((name) => !vmware.has(name))) return [];
    const build = builderFor(world, start, findings, {
      cache: builds,
      places: keptPlacesOf(start, biller.baseline),
      scale: growthScaleIn(world),
    });
    const reserved = owned && [...biller.today.hosts, ...biller.today.arrays];
    const designOf: BuildDesign = (recipe, parts = {}) => {
      const finish = (file: Scenario) => {
        parts.finish?.(file);
        Object.assign(file, this.#onPlatform(file));
      };
      const built = build(recipe, { ...parts, draft: { ...parts.draft, reserved }, finish });
      if (!('reason' in built)) return this.#designOf(built.origins, built.world);
      if (!parts.hosts) this.leftOut.add(built.reason);
      return null;
    };
    const own = owned && !isProposed && new OwnParts(world, { ...biller.baseline, owned }, designOf);
    const all = [...recipesFor(world, owned !== undefined), ...mergingRecipesFor(world, findings)];
    function* designsOf(recipes: readonly DesignRecipe[]): Work<HardwareDesign[]> {
      const designs: HardwareDesign[] = [];
      for (const recipe of recipes) {
        designs.push(
          ...[own && !recipe.merges && own.cheapestFor(recipe), designOf(recipe)].flatMap((it) => it || []),
        );
        yield;
      }
      return designs;
    }
    const designs: HardwareDesign[] = [];
    for (const recipe of all.filter(({ copy }) => !copy)) {
      const bases = yield* designsOf([recipe]);
      const copies = () =>
        designsOf(all.filter(({ copy, storage }) => copy && storage === recipe.storage && !recipe.merges));
      // A design that an owner may not have is never tried, so its copies must not wait for that.
      const carrier =
        bases
          .filter((it) => !it.leavesSite && !it.replacesStorage)
          .sort((a, b) => a.price - b.price)
          .at(0) ?? bases.toSorted((a, b) => a.price - b.price).at(0);
      if (carrier && !carrier.leavesSite) carrier.buildCopies = copies;
      else bases.push(...(yield* copies()));
      designs.push(...bases);
    }
    return designs;
  }
}
