/** What the stage needs to show stories. Stories run on separate engines, so the open datacenter is unaffected. */
import type { ActionForecast } from '../domain/forecasts/action-forecast.ts';
import type { Film } from '../domain/film/film.ts';
import type { HostId } from '../domain/ids.ts';
import type { BusinessImpact } from '../domain/services/business-impact.ts';
import type { Scenario } from '../domain/scenario.ts';
import type { StoryAmounts } from '../domain/replay/story.ts';
import type { UsedService, WorkStatus } from '../domain/services/work.ts';
import type { Sliced } from '../../lib/slices.ts';
import type { SimMs } from '../domain/units.ts';
import type { Frame } from './frames.ts';

/** A scenario that can be shown at any instant. */
export type SeekableRun = {
  frameAt: (at: SimMs) => Frame;
  /**
   * A figure of the story format, such as `cost of SERVER01`, at the instant of the last frame. With `since`, only outages
   * that lasted beyond that time count.
   */
  measure: (figure: string, since?: SimMs) => { value: string; amount: number };
  /** At the instant of the last frame. */
  work: () => WorkStatus;
  /** The services of the design whose virtual machines began on these hosts, at the instant of the last frame. */
  servicesOn: (hosts: readonly HostId[]) => UsedService[];
  businessImpact: () => BusinessImpact;
  /** The forecast for a power loss of the host, as of the last frame before the first slice runs. */
  powerLoss: (host: HostId) => Sliced<ActionForecast>;
  /** The film of the last action, as of the last frame before the first slice runs. */
  film: () => Sliced<Film | null>;
  /** The instants with events, up to the end of the scenario. */
  marks: readonly SimMs[];
};

export type CreateSeekableRun = (scenario: Scenario, money: StoryAmounts | null) => SeekableRun;
