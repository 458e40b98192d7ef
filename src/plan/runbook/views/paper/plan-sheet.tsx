import type { ComponentProps } from 'react';
import { PaperPage } from '../../../../console/components/paper/page.tsx';
import type { RiskTable } from '../../../risks/model/table/table.ts';

/** A sheet of the continuity plan. Sheets are handed out singly, so each says which setup it is about. */
export function PlanSheet({
  table,
  ...page
}: Omit<ComponentProps<typeof PaperPage>, 'title' | 'subject'> & { table: RiskTable }) {
  return <PaperPage {...page} title="Continuity plan" subject={`${table.name}, as it is set up today`} />;
}
