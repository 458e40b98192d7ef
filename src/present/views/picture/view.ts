/** What a story or a presenter asks the picture to show. */
import type { HostId } from '../../../simulation/domain/ids.ts';
import type { UsedService } from '../../../simulation/domain/services/work.ts';
import type { Camera } from '../../../simulation/domain/replay/story.ts';
import type { SimMs } from '../../../simulation/domain/units.ts';

/** One of the designs that a story compares, with the services of its own people. */
export type DesignServices = { hosts: readonly HostId[]; services: readonly UsedService[] };

/** Outages that ended after `newsSince` are still good news. `isLive` marks the open datacenter, where anything can be broken. */
export type StageView = {
  camera: Camera;
  selected: string | null;
  newsSince: SimMs;
  isLive: boolean;
  /** With services, the picture is about people and their work. */
  services?: readonly UsedService[] | undefined;
  /** Takes the place of `services` in a story that compares designs. */
  designs?: readonly DesignServices[] | undefined;
};

export const isAboutHeartbeats = ({ camera: { detail } }: StageView): boolean =>
  detail === 'heartbeats' || detail === 'writes';

export const isAboutVotes = (view: StageView): boolean =>
  view.camera.detail === 'votes' || isAboutHeartbeats(view);

/** A camera that asks for votes gets them, even in a plain story. */
export const isPlain = (view: StageView): boolean => view.camera.isPlain === true && !isAboutVotes(view);
