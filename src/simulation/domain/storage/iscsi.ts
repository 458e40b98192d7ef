/** The addresses by which commands name iSCSI targets. The simulation itself has only networks. */

/** The array has the address 100 in each subnet, or the last one of a subnet that is too small for that. */
export const portalAddress = ({ subnet }: { subnet: string }): string => {
  const [a, b, c, d, bits] = subnet.split(/[./]/).map(Number);
  return [a, b, c, d + Math.min(100, 2 ** (32 - bits) - 2)].join('.');
};

export const targetAddress = ({ name }: { name: string }): string =>
  `iqn.2008-01.com.example:${name.toLowerCase().replaceAll(' ', '-')}`;
