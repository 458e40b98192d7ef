/** How long a company may be down, and how much work it may lose. See docs/risks.md. */

/** The targets that every stored datacenter has. */
export const FIRST_TARGETS = [
  'hostMinutes',
  'storageMinutes',
  'siteMinutes',
  'patchingMinutes',
  'lostWorkMinutes',
] as const;
export const TARGET_NAMES = [...FIRST_TARGETS, 'attackMinutes', 'attackLostWorkMinutes'] as const;
export type TargetName = (typeof TARGET_NAMES)[number];

/** Null accepts any outcome. `siteMinutes` is for both disasters. The attack has its own limit for lost work. */
export type Targets = Record<TargetName, number | null>;

/** What an owner can rule out replacing, whatever that would save. */
export const RETAINABLE_ASSETS = ['storage', 'platform'] as const;
export type RetainableAsset = (typeof RETAINABLE_ASSETS)[number];

export const PRESET_NAMES = ['basic', 'standard', 'critical'] as const;
export type PresetName = (typeof PRESET_NAMES)[number];

/**
 * The Standard preset stands for an ordinary cluster, so it rules out neither a single array nor quick migration. None
 * limits the downtime after an attack, because no purchase shortens its containment.
 */
export const PRESETS: Record<PresetName, { label: string; summary: string; targets: Targets }> = {
  basic: {
    label: 'Basic',
    summary: 'We can wait a day',
    targets: {
      hostMinutes: 1_440,
      storageMinutes: 1_440,
      siteMinutes: null,
      patchingMinutes: 60,
      lostWorkMinutes: 1_440,
      attackMinutes: null,
      attackLostWorkMinutes: 10_080,
    },
  },
  standard: {
    label: 'Standard',
    summary: 'Work must go on',
    targets: {
      hostMinutes: 15,
      storageMinutes: 480,
      siteMinutes: null,
      patchingMinutes: 5,
      lostWorkMinutes: 15,
      attackMinutes: null,
      attackLostWorkMinutes: 1_440,
    },
  },
  critical: {
    label: 'Critical',
    summary: 'Even after a fire',
    targets: {
      hostMinutes: 15,
      storageMinutes: 60,
      siteMinutes: 60,
      patchingMinutes: 0,
      lostWorkMinutes: 15,
      attackMinutes: null,
      attackLostWorkMinutes: 1_440,
    },
  },
};

export const presetOf = (
  targets: Partial<Targets>,
  names: readonly TargetName[] = TARGET_NAMES,
): PresetName | null =>
  PRESET_NAMES.find((preset) => names.every((name) => PRESETS[preset].targets[name] === targets[name])) ??
  null;

/** Thirty days, the longest repair that can be entered. */
export const MAX_TARGET_MINUTES = 43_200;

/** The minutes that a target's list offers besides Accept. A file may have any other value. */
export const TARGET_STEPS = [0, 1, 5, 15, 30, 60, 120, 240, 480, 1_440, 2_880, 10_080, 20_160];

const isTarget = (value: unknown): boolean =>
  value === null || (typeof value === 'number' && value >= 0 && value <= MAX_TARGET_MINUTES);

/** Returns the first invalid target, or null. */
export const targetProblem = (
  targets: Partial<Record<TargetName, unknown>>,
): { field: TargetName; reason: string } | null => {
  const field = TARGET_NAMES.find((name) => !isTarget(targets[name]));
  return field
    ? { field, reason: 'A target must be from 0 to 43,200 minutes (30 days), or null to accept the risk.' }
    : null;
};
