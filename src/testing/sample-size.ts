/** True under `npm run unit:thorough`. */
export const IS_THOROUGH = process.env.MODE === 'thorough';

/** How many random cases a test takes: a fixed sample as a rule, and many more under `npm run unit:thorough`. */
export const sampleSize = (usual: number, thorough: number): number => (IS_THOROUGH ? thorough : usual);
