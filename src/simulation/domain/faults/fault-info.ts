/**
 * The types of a row of the fault catalog: the fault's texts, and the fields that name what it affects. Texts for forms
 * are in `form-labels.ts`.
 */
import type { ControllerKey } from '../storage/controllers.ts';
import type { PathRole } from '../storage/mpio.ts';
import type { AdapterKey } from '../hosts/adapters.ts';
import type {
  ArrayId,
  ClusterId,
  HostId,
  LunId,
  NetworkId,
  ServerId,
  SiteId,
  SiteLinkId,
  VmId,
} from '../ids.ts';
import type { LiveRefusal } from '../hosts/live-refusal.ts';

/** The values of fields that offer a choice. */
export type FaultChoice = ControllerKey | PathRole | AdapterKey | LiveRefusal;
type OneOf<T> = { is: 'choice'; label: string; options: readonly [T, ...T[]]; defaultValue: T };

/** The kinds of object that a fault can target, and the types of their ids. */
type TargetIds = {
  host: HostId;
  network: NetworkId;
  lun: LunId;
  array: ArrayId;
  vm: VmId;
  cluster: ClusterId;
  server: ServerId;
  site: SiteId;
  siteLink: SiteLinkId;
};
export type TargetKind = keyof TargetIds;

export type FieldFor<T> = T extends number
  ? {
      is: 'duration' | 'megabytes' | 'percent';
      label: string;
      min: number;
      max: number;
      defaultValue: number;
    }
  : T extends boolean
    ? { is: 'flag'; label: string; defaultValue: boolean }
    : T extends FaultChoice
      ? OneOf<FaultChoice>
      : T extends readonly HostId[]
        ? { is: 'host'; many: true; label: string }
        : { [K in TargetKind]: T extends TargetIds[K] ? { is: K; label: string } : never }[TargetKind];
/** A field is one or several target ids, an amount (milliseconds, MiB or percent), a flag, or a choice. */
export type FaultField =
  | FieldFor<number>
  | FieldFor<boolean>
  | OneOf<FaultChoice>
  | { is: TargetKind; many?: true; label: string };

export type InfoOf<T> = {
  label: string;
  /** The label of the action that injects the fault, in the Faults menu. */
  inject: string;
  /** The label of the action that ends the fault; null if it is over at once and leaves nothing to heal. */
  heal: string | null;
  /**
   * What happened, as a clause that begins with a name or "the". Here and in `repair`, `{field}` stands for a target of
   * the fault, and `[one|several]` has the singular and the plural.
   */
  cause: string;
  causeOnEsx?: string;
  /**
   * What is wrong while the fault lasts, as text after the name of its object. If that depends on the state, see
   * `view-models/problems/`.
   */
  problem?: { severity: 'serious' | 'warning'; text: string; detail?: string };
  /** The step of a recovery plan that ends the fault; null if `heal` is. */
  repair: string | null;
  /** What the object does after the repair, in singular and plural, if that is why virtual machines restart. */
  back?: readonly [one: string, several: string];
  /** The rule in `docs/rules` that describes the consequences. */
  rule: string;
  fields: { [F in keyof T]: FieldFor<T[F]> };
};

export type CatalogueOf<T> = { [K in keyof T]: InfoOf<T[K]> };
