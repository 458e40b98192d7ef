import type { Voter } from '../../store/selectors/clusters/voters.ts';
import { Icon } from '../../ui/controls/icons.tsx';
import { classes } from './thing.tsx';

const VOTES = { cast: '1 vote', lost: 'no vote', spare: 'no current vote', contested: 'under arbitration' };

type VoteProps = { vote: keyof typeof VOTES; voter?: Voter; isWitness?: boolean };

/** A dot for a node, a diamond for the witness, and a cross in the place of a vote that is lost. */
export function Vote({ vote, voter, isWitness }: VoteProps) {
  // A node that has fallen silent gets its cross at once, although it votes until the others notice.
  const text = voter?.votes ? VOTES.cast : VOTES[vote];
  return (
    <span
      className={classes(`map-vote map-vote-${vote}`, isWitness && 'map-vote-witness')}
      title={voter && `${voter.name}: ${voter.state}, ${text}`}
    >
      {vote === 'lost' && <Icon name="close" size={14} />}
    </span>
  );
}
