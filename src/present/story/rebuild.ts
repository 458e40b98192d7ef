/** What a fire means for a story's company without a second site: the engine's recovery plan, from the backup alone. */
import { inOneSite } from './one-site.ts';
import { worstOfRecovery, withoutWayBack, type DisasterRecovery } from '../../plan/risks/model/recovery.ts';
import { recoveryFrom } from '../../plan/risks/worker/disasters.ts';
import { PLAIN_STORE_NAME } from '../../simulation/domain/backup/stores.ts';
import type { Fault } from '../../simulation/domain/faults.ts';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import type { SimMs } from '../../simulation/domain/units.ts';
import { createEngine, fork, type Engine } from '../../simulation/engine/engine.ts';
import type { World } from '../../simulation/engine/kernel/world.ts';
import { cachedIn } from '../../lib/cached-in.ts';

const played = (scenario: Scenario): DisasterRecovery => {
  const { world } = createEngine(scenario);
  const site = Object.values(world.sites).at(0);
  const fire: Fault = site ? { kind: 'siteDestroyed', site: site.id } : { kind: 'datacenterDestroyed' };
  return recoveryFrom({ world }, fire);
};

const PRESUMED_STORE = { name: PLAIN_STORE_NAME, outside: true };

const known = new WeakMap<Scenario, DisasterRecovery>();

/**
 * A story that tells of rebuilding presumes a backup. If its datacenter has none that survives the fire, it gets a
 * nightly one outside. The talks that Plan writes for a company use none of these figures.
 */
export const rebuildOf = (scenario: Scenario): DisasterRecovery =>
  cachedIn(known, scenario, () => {
    const { world } = createEngine(scenario);
    const alone = (Object.keys(world.sites).length > 1 && inOneSite(scenario)) || scenario;
    const own = Object.keys(world.stores).length > 0 && played(alone);
    return own && withoutWayBack(own).length === 0
      ? own
      : played({ ...alone, backupStores: [PRESUMED_STORE] });
  });

/** Returns the datacenter for a story's averages. They presume a backup too, or a fire would have no price. */
export const withBackup = (engine: Engine): World => {
  if (Object.keys(engine.world.stores).length > 0) return engine.world;
  const other = fork(engine);
  other.order('addBackupStore', PRESUMED_STORE);
  return other.world;
};

/** The time from the fire until the last machine is restored. */
export const rebuildMsIn = (scenario: Scenario): SimMs => worstOfRecovery(rebuildOf(scenario)).downtimeMs;
