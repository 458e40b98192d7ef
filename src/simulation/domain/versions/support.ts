/** When the support of a version ends. The texts have no tense, so that they need no clock. */
import { type Product, PRODUCTS } from '../import/evidence.ts';
import { type ClusterOs, OS_NAMES } from './cluster-os.ts';

const VMWARE = "VMware's product lifecycle";
const MICROSOFT = "Microsoft's product lifecycle";

/** The end of security updates without a paid extension: of general support at VMware, of extended support at Microsoft. */
const ENDS: Record<Product, [endsOn: string, source: string]> = {
  'ESXi 5.5': ['2018-09-19', VMWARE],
  'ESXi 6.0': ['2020-03-12', VMWARE],
  'ESXi 6.5': ['2022-10-15', VMWARE],
  'ESXi 6.7': ['2022-10-15', VMWARE],
  'ESXi 7.0': ['2025-10-02', VMWARE],
  'ESXi 8.0': ['2027-10-11', VMWARE],
  'Windows Server 2012 R2': ['2023-10-10', MICROSOFT],
  'Windows Server 2016': ['2027-01-12', MICROSOFT],
  'Windows Server 2019': ['2029-01-09', MICROSOFT],
  'Windows Server 2022': ['2031-10-14', MICROSOFT],
  'Windows Server 2025': ['2034-11-14', MICROSOFT],
};

// prettier-ignore
const MONTHS = ['January', 'February', 'March', 'April', 'May', 'June', 'July', 'August', 'September', 'October', 'November', 'December'];

/** Whether an import names the version. The limit is a fixed day, since an import has no clock. */
export const endsBefore2028 = (product: Product): boolean => ENDS[product][0] < '2028-01-01';

export const supportFor = (product: Product) => {
  const [endsOn, source] = ENDS[product];
  const [year, month, day] = endsOn.split('-').map(Number);
  const date = `${day} ${MONTHS[month - 1]} ${year}`;
  return { product, endsOn, source, text: `End of support for ${product}: ${date} (${source}).` };
};

/** Whether support ends within the term of a plan. The limit is a fixed year, because a plan has no clock. */
export const endsInTerm = (product: Product): boolean => supportFor(product).endsOn < '2030';

/** Returns the day that support ends, if that is within the term. Null for versions planned with the prices of 2008. */
export const supportEndOf = (os: ClusterOs): string | null => {
  const product = PRODUCTS.find((it) => it === OS_NAMES[os]);
  return product && endsInTerm(product) ? supportFor(product).endsOn : null;
};

/** For a version that has a `supportEndOf`. */
export const supportEndText = (os: ClusterOs): string => supportFor(OS_NAMES[os] as Product).text;
