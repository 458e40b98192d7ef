/**
 * Infers from a processor's name which instruction sets it offers. A guest detects them when it starts, and may then
 * use all of them (rule R-81).
 */
import type { Host } from '../records/hardware.ts';

type Processors = Readonly<Host['cpu']>;

/**
 * A generation is named after one of its series. `models` matches the start of a `modelOf` result, and the first match
 * counts. A generation extends the instructions of the previous row or, if given, those of the generations in `after`.
 */
type Generation = readonly [series: string, models: RegExp, ...after: string[]];

const GENERATIONS: Record<Processors['vendor'], readonly Generation[]> = {
  Intel: [
    // SSE3
    ['5000', /^(50|70|71)\d\d[mn]?\b/],
    // SSSE3
    ['5300', /^([elx] ?)?(30|32|51|53|72|73)\d\d(lv)?\b/],
    // SSE4.1
    ['5400', /^([elx] ?)?(31|33|52|54|74)\d\d\b/],
    // SSE4.2
    ['5500', /^([elx] ?)?(34|35|55|75)\d\d\b|^(w ?[35]|[ex] ?6)5\d\d\b/],
    // AES-NI
    ['5600', /^([elxw] ?)?[35]6\d\d\b|^e7 ?\d8\d\d(?!.*v)/],
    // Sandy Bridge: AVX
    ['E5-2600', /^e[35] ?\d{4}(?!.*v ?[2-9])/],
    // Ivy Bridge: RDRAND
    ['E5 v2', /^e[357].*v ?2/],
    // Haswell: AVX2
    ['E5 v3', /^e[357].*v ?3/],
    // Broadwell: ADX
    ['E5 v4', /^e[357].*v ?4|^d ?1[56]/],
    // Skylake for one socket: XSAVEC
    ['E-2100', /^e3.*v ?[56]|^e ?2[12]\d\d/],
    // Raptor Lake: AVX-VNNI, but no AVX-512. It is also sold as Xeon 6.
    ['E-2400', /^(e ?)+24\d\d|^(6 )?63\d\dp/],
    // Sierra Forest: AVX-IFMA, which no P-core has, but no AVX-512
    ['6700E', /^(6 )?6[79]\d\de/],
    // Rocket Lake: AVX-512, but no CLWB
    ['E-2300', /^e ?23\d\d/, 'E-2100'],
    // Skylake: AVX-512
    ['Gold 6100', /^(s )?[3-68]1\d\d|^[dw] ?[23]1/, 'E-2100'],
    // Cascade Lake: AVX-512 VNNI
    ['Gold 6200', /^(s )?[3-689]2\d\d|^w ?[23]2/],
    // Cooper Lake: BF16, which Ice Lake lacks
    ['Gold 6300H', /^(s )?\d3\d\dh/],
    // Ice Lake: VBMI and SHA, which Cooper Lake lacks
    ['Gold 6300', /^(s )?[3-68]3\d\d|^w ?33|^d ?[12][78]/, 'Gold 6200', 'E-2300'],
    // Sapphire Rapids: AMX. The smallest models of the fifth generation are among them.
    ['Gold 6400', /^(s )?([3-689]4\d\d|3508|4509|4510)|^w\d [23][45]/, 'Gold 6300', 'Gold 6300H'],
    // Emerald Rapids
    ['Gold 6500', /^(s )?([458]5\d\d|65\d\d(?!p))/],
    // Granite Rapids: AMX-FP16
    ['6700P', /^(6 )?6[579]\d\dp/],
  ],
  AMD: [
    // SSE3
    ['2200', /^(12|22|82)\d\d\b/],
    // SSE4a
    ['2300', /^(13|23|24|41|61|83|84)\d\d\b/],
    // Bulldozer: AVX, and XOP, which no EPYC has
    ['6200', /^[346]2\d\d\b/],
    // Piledriver: FMA3
    ['6300', /^[346]3\d\d\b/],
    // Zen: AVX2
    ['EPYC 7001', /^s [37]..1/, '2300'],
    // Zen 2: CLWB
    ['EPYC 7002', /^s 7..2/],
    // Zen 3: VAES
    ['EPYC 7003', /^s 7..3/],
    // Zen 4 and Zen 5 for one socket. These are desktop processors, which may lack a feature of Zen 3 for servers.
    ['EPYC 4004', /^s 4..4/, 'EPYC 7002'],
    ['EPYC 4005', /^s 4..5/],
    // Zen 4: AVX-512
    ['EPYC 9004', /^s [89]..4/, 'EPYC 7003', 'EPYC 4004'],
    // Zen 5: AVX-VNNI
    ['EPYC 9005', /^s 9..5/, 'EPYC 9004', 'EPYC 4005'],
  ],
};

/**
 * Each key has the same instructions as the lesser series that it maps to. Whether a guest notices their other
 * differences is not known.
 */
const RESEMBLES: Partial<Record<string, string>> = {
  'Gold 6500': 'Gold 6400',
  'EPYC 9004': 'EPYC 4004',
  'EPYC 9005': 'EPYC 4005',
};

/** Intel has reused these model numbers. Without a letter or a metal class, they could be of either era. */
const AMBIGUOUS = /^(3[12]0[46]|5[1-5](1[1-9]|2[02])|6300|65[0145]0)\b/;

/**
 * Normalizes a name: `Intel(R) Xeon(R) Gold 5318Y CPU` becomes `s 5318y`. The brand is dropped, and `s` replaces EPYC
 * and all classes of Xeon Scalable. `Family 1` is the brand of a neutral name.
 */
const modelOf = (family: string): string =>
  family
    .toLowerCase()
    .replace(/\(\w+\)|cpu|processor|scalable|\W/g, ' ')
    .replace(/.*(intel|amd|xeon|opteron|family \d+)/, '')
    .replace(/bronze|silver|gold|platinum|max|epyc/, 's ')
    .replace(/ +/g, ' ')
    .trim();

/** Returns the series that names the generation of these processors; undefined if their name does not show it. */
export const seriesOf = ({ vendor, family }: Processors): string | undefined => {
  const model = modelOf(family);
  if (vendor === 'Intel' && AMBIGUOUS.test(model)) return undefined;
  return GENERATIONS[vendor].find(([, models]) => models.test(model))?.[0];
};

/** The last series before Xeon Scalable and EPYC. */
const LAST_OBSOLETE = { Intel: 'E5 v4', AMD: '6300' };

/** Whether processors are so old that Microsoft's processor requirements for Windows Server 2025 list none of their time. */
export const isObsolete = (cpu: Processors): boolean => {
  const rowOf = (series?: string) => GENERATIONS[cpu.vendor].findIndex(([it]) => it === series);
  const row = rowOf(seriesOf(cpu));
  return row >= 0 && row <= rowOf(LAST_OBSOLETE[cpu.vendor]);
};

const includes = (table: readonly Generation[], series: string, other: string): boolean => {
  if (series === other) return true;
  const row = table.findIndex(([it]) => it === series);
  const [, , ...after] = table[row];
  return row > 0 && (after.length > 0 ? after : [table[row - 1][0]]).some((it) => includes(table, it, other));
};

/**
 * Whether `there` offers every instruction of `before`. Null if unknown, because a name does not show its generation,
 * or neither generation includes the other.
 */
export const offersAllOf = (there: Processors, before: Processors): boolean | null => {
  if (there.vendor !== before.vendor) return false;
  if (there.family === before.family) return true;
  const [table, to, from] = [GENERATIONS[there.vendor], seriesOf(there), seriesOf(before)];
  if (!to || !from || RESEMBLES[from] === to) return null;
  if (includes(table, to, from)) return true;
  return includes(table, from, to) ? false : null;
};
