/** The failure that each best practice guards against. A test proves that breaking the practice makes each one worse. */
import type { Experiment } from '../../simulation/domain/replay/comparison.ts';
import { MINUTE } from '../../simulation/domain/units.ts';
import type { ShownPractice } from '../../simulation/domain/validation/best-practices.ts';
import { newestVersionOf } from '../../simulation/domain/versions/versions.ts';
import { HOST_EXPERIMENTS } from './host-experiments.ts';
import { MACHINE_EXPERIMENTS } from './machine-experiments.ts';
import type { ExperimentPlan } from './setups.ts';

const EXPERIMENTS: Record<ShownPractice, ExperimentPlan> = { ...HOST_EXPERIMENTS, ...MACHINE_EXPERIMENTS };

export const experimentOf = (practice: ShownPractice): Experiment => {
  const { failure, kept, broken, setup, orders, minutes } = EXPERIMENTS[practice];
  const fileOf = (isKept: boolean) => ({ ...setup(isKept), name: practice, orders: orders(isKept) });
  return {
    failure,
    os: newestVersionOf(setup(true).clusters),
    names: { left: kept, right: broken },
    files: { left: fileOf(true), right: fileOf(false) },
    until: minutes * MINUTE,
  };
};
