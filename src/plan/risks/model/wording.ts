import { formatCount } from '../../../lib/format/format.ts';

const SMALL = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine'];

export const spelled = (count: number): string => SMALL.at(count) ?? formatCount(count);
