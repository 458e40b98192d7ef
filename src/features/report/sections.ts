/** The sections of the Report, in the order in which they are printed. */
export const SECTIONS = [
  { id: 'incident', title: 'Incident', isHiddenInDrill: true },
  { id: 'risks', title: 'Risks', isHiddenInDrill: true },
  { id: 'validation', title: 'Validation', isHiddenInDrill: false },
  { id: 'cost', title: 'Cost', isHiddenInDrill: true },
] as const;

export type ReportSection = (typeof SECTIONS)[number]['id'];
/** The sections that other features draw. */
export type OtherSection = Exclude<ReportSection, 'incident'>;

/** These are chosen together at first, and each has a part of the page that is signed. */
export const PLAN_SECTIONS = ['risks', 'cost'] as const;
export type PlanSection = (typeof PLAN_SECTIONS)[number];
