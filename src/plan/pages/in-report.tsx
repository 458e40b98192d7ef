/** Connects the continuity plan of the Report to the open datacenter. */
import type { SectionProps } from '../../console/routing/slots.ts';
import { tableSourceOf } from './table-source.ts';
import { ContinuitySection } from '../runbook/views/paper/section.tsx';

export function ContinuityInReport({ files, onReady }: SectionProps) {
  return <ContinuitySection source={tableSourceOf(files)} onReady={onReady} />;
}
