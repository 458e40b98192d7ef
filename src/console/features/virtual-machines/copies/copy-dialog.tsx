/** Shows what going back to a copy loses, and takes the steps that lead there as one gesture. */
import type { ListedCopy } from '../../../../simulation/domain/backup/copies.ts';
import { copyName } from '../../../../simulation/domain/backup/copy-text.ts';
import { stagesOf } from '../../../../simulation/domain/diagnosis/plan-text.ts';
import type { VmId } from '../../../../simulation/domain/ids.ts';
import { cutOffText, copyLossText } from '../../../../simulation/domain/array-replication/loss.ts';
import { useClockText, type ClockText } from '../../../store/clock.ts';
import { useNameOf } from '../../../store/hooks.tsx';
import { ForecastSentence } from '../../../ui/controls/forecast-sentence.tsx';
import { Frame } from '../replica/frame.tsx';
import { sentences } from '../../../../simulation/domain/diagnosis/wording.ts';
import { useAnswer } from '../../../api-hooks/use-current.ts';

const GONE = 'This copy no longer exists.';

/** A drill hides the time of the last write, and so the amount of the loss. */
const lossSentence = (name: string, copy: ListedCopy, clock: ClockText): string => {
  if (copy.isClean === false) return `This copy has encrypted data, so ${name} would not be available.`;
  const loss = copy.isClean === null ? `all work since ${clock(copy.at)}` : copyLossText(copy);
  return sentences(`${name} loses ${loss}.`, cutOffText(copy));
};

/** `copy` is an id in the list of copies. */
type Props = { vm: VmId; copy: string; onClose: () => void };

export function CopyDialog({ vm, copy: chosen, onClose }: Props) {
  const { data: list, error } = useAnswer('copies', { params: { vm } });
  const copy = list?.copies.find(({ id }) => id === chosen);
  const missing = list ? GONE : error ? 'The copies could not be loaded.' : 'Loading…';
  const [nameOf, clock] = [useNameOf(), useClockText()];
  const isOfSite = copy?.kind === 'arrayCopy';
  const steps = copy?.steps ?? [];
  const blocked = copy ? (copy.obstacle ?? undefined) : missing;
  const stages = stagesOf(
    steps.map((step) => ({ ...step, at: 0 })),
    { nameOf },
  );
  return (
    <Frame
      title={`Go back to ${copy ? copyName(copy, { clock }) : 'a copy'}`}
      topic="Restore from backup"
      label={
        isOfSite
          ? 'Fail over the site'
          : `${copy?.point === undefined ? 'Restore' : 'Fail over'} ${nameOf(vm)}`
      }
      orders={steps}
      isDangerous
      blocked={blocked}
      onClose={onClose}
    >
      {copy && <ForecastSentence>{lossSentence(nameOf(vm), copy, clock)}</ForecastSentence>}
      {isOfSite && blocked === undefined && <p>All other virtual machines of its site go back with it.</p>}
      {blocked !== undefined && <p>{blocked}</p>}
      {stages.length > 1 && (
        <ol aria-label="Steps">
          {stages.map(({ text }) => (
            <li key={text}>{text}</li>
          ))}
        </ol>
      )}
    </Frame>
  );
}
