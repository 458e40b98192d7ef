/** The sections of the Report, in the order in which they are printed. */
export const SECTIONS = [
  { id: 'cost', title: 'Proposal', isHiddenInDrill: true },
  { id: 'continuity', title: 'Continuity plan', isHiddenInDrill: true },
  { id: 'change', title: 'Change plan', isHiddenInDrill: true },
  { id: 'incident', title: 'Incident', isHiddenInDrill: true },
  { id: 'risks', title: 'All failures', isHiddenInDrill: true },
  { id: 'validation', title: 'Validation', isHiddenInDrill: false },
] as const;

export type ReportSection = (typeof SECTIONS)[number]['id'];
/** The sections that other features render. */
export type OtherSection = Exclude<ReportSection, 'incident'>;
