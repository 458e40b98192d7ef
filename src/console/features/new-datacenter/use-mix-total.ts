import { useRef } from 'react';
import { resizedMix } from '../../../simulation/domain/new-datacenter/mix.ts';
import type { FormValues } from '../../../simulation/domain/new-datacenter/values.ts';
import { same } from '../../../lib/same.ts';

type Mix = FormValues['machines'];

/**
 * Returns the handler of a field for the total of virtual machines. Each total is calculated from the mix that the user
 * entered: typing 30 passes through 3, which would drop most of its roles.
 */
export const useMixTotal = (machines: Mix, onChange: (change: { machines: Mix }) => void) => {
  const last = useRef<{ entered: Mix; resized: Mix }>(null);
  return (total: number): void => {
    const entered = last.current && same(last.current.resized, machines) ? last.current.entered : machines;
    const resized = resizedMix(entered, total);
    last.current = { entered, resized };
    onChange({ machines: resized });
  };
};
