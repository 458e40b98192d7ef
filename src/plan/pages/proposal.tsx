/** Connects the proposal of the Report to the open datacenter. */
import type { SectionProps } from '../../console/routing/slots.ts';
import { ProposalSection } from '../options/views/paper/section.tsx';
import { optionsSourceOf } from './options-source.ts';

export function ProposalInReport({ files, onReady }: SectionProps) {
  return <ProposalSection source={optionsSourceOf(files)} onReady={onReady} />;
}
