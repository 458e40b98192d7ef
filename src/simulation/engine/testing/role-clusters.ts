/** Clusters of later versions for the tests of roles, with every invariant checked at every instant. */
import type { ClusterRoles } from '../../domain/roles/settings.ts';
import { datacenter, type Shape } from './datacenters.ts';
import { watched } from './watched.ts';

export const roleCluster = (shape: Shape, roleSettings?: Partial<ClusterRoles>) => {
  const scenario = datacenter({ os: '2022', ...shape });
  if (roleSettings) scenario.clusters[0]!.roleSettings = roleSettings;
  const run = watched(scenario);
  const { engine } = run;
  /** Runs for `ms` and returns the peak of `measure`. */
  const runFor = (ms: number, measure = (): number => 0): number => {
    const until = engine.world.now + ms;
    let peak = measure();
    run.sound();
    while (engine.world.now < until) {
      if (!run.reach(Math.min(until, engine.nextAt() ?? until))) throw new Error(run.wrong.join('\n'));
      peak = Math.max(peak, measure());
    }
    return peak;
  };
  return { engine, world: engine.world, runFor };
};
