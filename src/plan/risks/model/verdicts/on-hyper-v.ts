/** The verdict for a cluster that runs Hyper-V, or would after a move. */
import { sentences } from '../../../../simulation/domain/diagnosis/wording.ts';
import { evidenceText } from '../evidence-text.ts';
import { assumed, blindSpots, doubtsOf, isTooOptimistic, type VerdictScope } from '../gaps.ts';
import { proposalText } from '../in-risks.ts';
import { lastNodeLost } from './host-losses.ts';
import { apartText, playedStatementOf } from './as-played.ts';
import { asShown, stopsCluster, verdictWarningsOf } from './as-shown.ts';
import { combineStatements, leadingStatementsOf, present, type VerdictAnswer } from './statements.ts';

/**
 * Says what replaces vSAN on Hyper-V. The evidence `pool` means that the hosts or datastores could not form a pool, so
 * an array was simulated instead.
 */
const afterVsan = (scope: VerdictScope): string[] =>
  assumed(scope, 'vsan').map(() =>
    scope.shown('pool').length > 0
      ? 'This needs shared storage in place of vSAN.'
      : 'Storage Spaces Direct replaces vSAN, and needs hardware that is certified for it.',
  );

/**
 * `isSecond`: this answer follows the one for VMware, which already says what to export, so the next steps are left
 * out.
 */
export const onHyperV = (scope: VerdictScope, isSecond = false): VerdictAnswer => {
  const [doubts, blind, played] = [doubtsOf(scope), blindSpots(scope), playedStatementOf(scope)];
  const noRoom = scope.shown('no-room').map((it) => ({ survives: false, text: evidenceText(it) }));
  // If the import turned machines off to make the rest fit, a played survival proves nothing.
  const outcome = [
    ...noRoom,
    ...present(played && (noRoom.length === 0 || played.survives === false) && played),
  ];
  const warnings = verdictWarningsOf(
    scope,
    scope.shown('witness-failed').filter((it) => !stopsCluster(it)),
  );
  const statements =
    doubts.length > 0 ? asShown(scope) : [...noRoom, ...asShown(scope), ...outcome.slice(noRoom.length)];
  const gaps = [...doubts, ...blind].map((gap) => (isSecond ? { ...gap, next: '' } : gap));
  const open = lastNodeLost(scope) ? [] : gaps;
  const [statement, lead] = [
    combineStatements(statements, open, [
      ...afterVsan(scope),
      apartText(scope, statements, gaps),
      ...warnings,
    ]),
    leadingStatementsOf(statements, open),
  ];
  const proposal = played?.survives && noRoom.length === 0 && assumed(scope, 'hosts').at(0);
  const isRefuted = statement.survives === false || isTooOptimistic(scope);
  const unsaid = outcome.flatMap(({ survives, text }) =>
    lead.some((it) => it.text === text) || (survives && isRefuted) ? [] : text,
  );
  return { ...statement, ifAssumed: proposal ? proposalText(proposal) : sentences(...unsaid) };
};
