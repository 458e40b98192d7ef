/** The effect of a virtual machine's outage on services, including those that depend on it only indirectly. */
import { useAnswer } from '../../api-hooks/use-current.ts';
import type { VmId } from '../../../simulation/domain/ids.ts';
import type { Outage } from '../../../simulation/domain/records/virtual-machines.ts';
import { outageLengthText } from '../../../simulation/domain/services/length-text.ts';
import { LinkButton } from '../../ui/controls/link-button.tsx';
import type { ViewProps } from '../../ui/layout/view-props.ts';

type NoticedProps = { vm: VmId; outage: Outage; goTo: ViewProps['goTo'] | undefined };

export function WhatUsersNoticed({ vm, outage: { from, to }, goTo }: NoticedProps) {
  const found = useAnswer('serviceOutages', {
    query: { vm, from, to: to ?? undefined },
    subject: `${vm} ${from}`,
  }).data;
  if (!found?.total) return null;
  return (
    <section aria-label="What users noticed">
      <h3 className="why-title">What users noticed</h3>
      <ul className="why-lessons">
        {found.items.map((outage) => (
          <li key={`${outage.name} ${outage.from}`}>
            {goTo ? (
              <LinkButton onClick={() => goTo('services', outage.name)}>{outage.name}</LinkButton>
            ) : (
              outage.name
            )}
            : {outageLengthText(outage)}. {outage.notice}
          </li>
        ))}
      </ul>
    </section>
  );
}
