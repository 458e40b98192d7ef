import { describe, expect, it } from 'vitest';
import { offersAllOf, seriesOf } from './processors.ts';

const cpu = (family: string) =>
  ({ vendor: /amd|epyc|opteron/i.test(family) ? 'AMD' : 'Intel', family }) as const;
const moves = (from: string, to: string) => offersAllOf(cpu(to), cpu(from));

const XEON = 'Intel(R) Xeon(R)';

/** Models by their code name. After the colon are instruction sets that tell the generations of a vendor apart. */
const MODELS: Record<string, string[]> = {
  'Dempsey, Tulsa: sse3': ['Xeon 5080', 'Xeon 7140M'],
  'Woodcrest to Tigerton: sse3 ssse3': [
    `${XEON} CPU 5160  @ 3.00GHz`,
    'Xeon 5148LV',
    'Xeon E5320',
    'Xeon 7300',
  ],
  'Penryn: sse3 ssse3 sse4.1': [`${XEON} CPU           E5420  @ 2.50GHz`, 'Xeon 5400', 'Xeon X7460'],
  'Nehalem: Penryn sse4.2': ['Xeon E5520', 'Xeon 5500', 'Xeon X6550', 'Xeon W3520', 'Xeon E7540'],
  'Westmere: Nehalem aes': ['Intel Xeon X5670', 'Xeon 5600', `${XEON} CPU E7- 4870  @ 2.40GHz`],
  'Sandy: Westmere avx': [`${XEON} CPU E5-2670 0 @ 2.60GHz`, `${XEON} CPU E31230 @ 3.20GHz`, 'Xeon E5-2600'],
  'Ivy: Sandy rdrand': [`${XEON} CPU E3-1230 V2 @ 3.30GHz`, 'E5-2697v2', 'Xeon E7-4890 v2'],
  'Haswell: Ivy avx2': [`${XEON} CPU E5-2650L v3 @ 1.80GHz`, 'Xeon E7-8890 v3', 'xeon e5 2620 v3'],
  'Broadwell: Haswell adx': [
    `${XEON} CPU E5-2697A v4 @ 2.60GHz`,
    `${XEON} CPU D-1541 @ 2.10GHz`,
    'Xeon E5 v4',
  ],
  'Kaby: Broadwell xsavec': ['Xeon E3-1270 v5', 'Xeon E3-1240 v6', `${XEON} E-2124 CPU`, 'Xeon E-2288G'],
  'Rocket: Kaby avx512 vnni vbmi sha': [`${XEON} E-2388G CPU @ 3.20GHz`],
  'Raptor: Kaby clwb sha avx-vnni': [`${XEON} E E-2488`, 'Xeon E-2434', `${XEON} 6369P`, 'Xeon 6 6315P'],
  'Sierra: Raptor avx-ifma': [`${XEON} 6780E`, 'Intel® Xeon® 6 6710E processor'],
  'Skylake: Kaby avx512 clwb': [
    'Xeon Silver 4110',
    'Xeon Gold 5120',
    'Xeon Bronze 3104',
    'Xeon D-2146NT',
    'Xeon W-2145',
    'Xeon 6130',
  ],
  'Cascade: Skylake vnni': [
    'Xeon Silver 4210',
    'Xeon Gold 5218',
    'Intel Xeon-Gold 6248R',
    'Xeon Platinum 9282',
    'Xeon W-3275',
    'Xeon 3206R',
  ],
  'Cooper: Cascade bf16': ['Xeon Gold 5318H', `${XEON} Platinum 8380HL CPU @ 2.90GHz`, 'Xeon 6348H'],
  'Ice: Cascade vbmi sha': [
    `${XEON} Gold 5318Y CPU @ 2.10GHz`,
    'Xeon Platinum 8358P',
    'Xeon Gold 6300',
    '2x Xeon Silver 4314',
    'Xeon D-2776NT',
    'Xeon W-3375',
    'Xeon 5318Y',
  ],
  'Sapphire: Ice bf16 avx-vnni amx': [
    `${XEON} Gold 5418Y`,
    'Xeon Platinum 8480+',
    'Xeon Gold 6448H',
    `${XEON} CPU Max 9480`,
    `${XEON} w5-2455X`,
    'Xeon Silver 4510',
    'Xeon Bronze 3508U',
  ],
  'Emerald: Sapphire': [
    'INTEL(R) XEON(R) GOLD 6526Y',
    'Xeon Gold 5520+',
    'Xeon Silver 4514Y',
    'Xeon Platinum 8558P',
    'Xeon Gold 6530',
  ],
  'Granite: Emerald amx-fp16': [`${XEON} 6980P`, 'Xeon 6507P', 'Xeon 6 6767P'],
  'Santa: k8': ['Dual-Core AMD Opteron(tm) Processor 2218', 'Opteron 8200'],
  'Barcelona: k8 sse4a': ['Quad-Core AMD Opteron(tm) Processor 8384', 'Opteron 6174', 'Opteron 2435'],
  'Bulldozer: Barcelona avx xop': ['AMD Opteron(TM) Processor 6276', 'Opteron 4284'],
  'Piledriver: Bulldozer fma3': ['AMD Opteron(tm) Processor 6380', 'Opteron 4386'],
  'Naples: Barcelona avx fma3 avx2': ['AMD EPYC 7551P 32-Core Processor', 'EPYC 7281', 'EPYC 3251'],
  'Rome: Naples clwb': ['AMD EPYC 7302 16-Core Processor', 'EPYC 7F52', 'EPYC 7H12'],
  'Milan: Rome vaes': ['AMD EPYC 7543 32-Core Processor', 'EPYC 72F3', 'AMD EPYC™ 7773X'],
  'Raphael: Milan avx512': ['AMD EPYC 4564P 16-Core Processor', 'EPYC 4244P'],
  'Genoa: Raphael': ['AMD EPYC 9354 32-Core Processor', 'EPYC 9754', 'EPYC 8324P', 'EPYC 9184X'],
  'Grado: Raphael avx-vnni': ['EPYC 4585PX'],
  'Turin: Grado': ['AMD EPYC 9555 64-Core Processor', 'EPYC 9175F', 'EPYC 9965'],
};

const instructionsOf = (key: string): string[] =>
  key
    .split(': ')[1]
    .split(' ')
    .flatMap((it) =>
      /^[A-Z]/.test(it) ? instructionsOf(Object.keys(MODELS).find((k) => k.startsWith(it))!) : it,
    );

const ALL = Object.entries(MODELS).flatMap(([key, names]) =>
  names.map((name) => ({ name, key, has: instructionsOf(key) })),
);

describe('two processors', () => {
  it.each([
    ['Xeon X5670', 'Xeon E5-2670'],
    ['Xeon E5-2670', 'Xeon E5-2670 v2'],
    ['Xeon E7-4890 v2', 'Xeon E5-2620 v3'],
    ['Xeon E5-2680 v3', 'Xeon E5-2680 v4'],
    ['Xeon E3-1270 v3', 'Xeon E3-1270 v5'],
    ['Xeon E5-2699 v4', 'Xeon Bronze 3104'],
    ['Xeon D-1541', 'Xeon D-2146NT'],
    ['Xeon E-2288G', 'Xeon E-2388G'],
    ['Xeon Silver 4110', 'Xeon Silver 4210'],
    ['Xeon Gold 5218', 'Xeon Gold 5318Y'],
    ['Xeon Platinum 8280', 'Xeon Gold 5318H'],
    ['Xeon Platinum 8380H', 'Xeon Silver 4410Y'],
    ['Xeon Gold 6338', 'Xeon Gold 6430'],
    ['Xeon Gold 6342', 'Xeon Gold 6526Y'],
    ['Xeon Platinum 8592+', 'Xeon 6507P'],
    ['Xeon E5-2680 v4', 'Xeon 6780E'],
    ['Xeon X5460', 'Xeon Gold 5420+'],
    ['Opteron 6276', 'Opteron 6380'],
    ['Opteron 6174', 'EPYC 7281'],
    ['EPYC 7601', 'EPYC 7302'],
    ['EPYC 7742', 'EPYC 7313'],
    ['EPYC 7763', 'EPYC 8324P'],
    ['EPYC 7543', 'EPYC 9124'],
    ['EPYC 4564P', 'EPYC 4565P'],
    ['EPYC 9654', 'EPYC 9115'],
  ])('given %s and the newer %s, then a machine moves to the newer one, and not from it', (older, newer) => {
    expect([moves(older, newer), moves(newer, older)]).toEqual([true, false]);
  });

  it.each([
    ['Xeon Gold 6430', 'Xeon 6780E'],
    ['Xeon 6767P', 'Xeon 6780E'],
    ['Xeon Gold 6338', 'Xeon 6369P'],
    ['Xeon Gold 5318H', 'Xeon Gold 5318Y'],
    ['Xeon E-2388G', 'Xeon E-2488'],
    ['Opteron 6380', 'EPYC 7281'],
  ])('given %s and %s, each with something that the other lacks, then neither way is known', (a, b) => {
    expect([moves(a, b), moves(b, a)]).toEqual([null, null]);
  });

  it.each([
    ['Xeon Gold 6430', 'Xeon Gold 6530'],
    ['EPYC 4564P', 'EPYC 9354'],
  ])('given %s and %s, with the same instructions, then only the way up is known', (lesser, greater) => {
    expect([moves(lesser, greater), moves(greater, lesser)]).toEqual([true, null]);
  });

  it.each([
    'Xeon',
    'Xeon Scalable',
    'Xeon E5',
    'Xeon 6',
    'Xeon 6700',
    'Xeon 2288G',
    'Xeon Phi 7210',
    'Xeon Gold 6738',
    'Xeon 5120',
    'Xeon 5520',
    'Xeon 6500',
    'Intel(R) Core(TM) i7-5500U',
    'Pentium Gold 4415U',
    '',
    'EPYC',
    'EPYC 9556',
    'Opteron',
    'AMD Ryzen 9 7950X',
  ])('given "%s", which names no generation, then only the same name is known to fit', (name) => {
    const others = ALL.filter((it) => cpu(it.name).vendor === cpu(name).vendor);
    expect(new Set(others.flatMap((it) => [moves(name, it.name), moves(it.name, name)]))).toEqual(
      new Set([null]),
    );
    expect(moves(name, name)).toBe(true);
  });

  it('given any two models, then the answer follows their instructions or is not known, and one generation fits', () => {
    const wrong = ALL.flatMap((from) =>
      ALL.flatMap((to) => {
        const answer = moves(from.name, to.name);
        const isSameVendor = cpu(from.name).vendor === cpu(to.name).vendor;
        const fits = isSameVendor && from.has.every((it) => to.has.includes(it));
        const mayNotKnow = isSameVendor && from.key !== to.key;
        return answer === fits || (answer === null && mayNotKnow)
          ? []
          : `${from.name} to ${to.name}: ${answer}`;
      }),
    );
    expect(wrong).toEqual([]);
  });

  it('given the series that a neutral name keeps of a model, then it identifies the same generation', () => {
    const known = ALL.map(({ name }) => cpu(name));
    const neutral = known.map((it) => ({ ...it, family: `Family 12 ${seriesOf(it)}` }));
    expect(neutral.map(seriesOf)).toEqual(known.map(seriesOf));
    expect(known.filter((it) => seriesOf(it) === undefined)).toEqual([]);
  });
});
