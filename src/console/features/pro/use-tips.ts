/** The PRO tips of the datacenter. */
import { useAnswer } from '../../api-hooks/use-current.ts';
import type { ProTip } from '../../../simulation/domain/load/pro.ts';

export const useTips = (): readonly ProTip[] => useAnswer('proTips', { isCostly: true }).data?.items ?? [];
