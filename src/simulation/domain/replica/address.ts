/** The failover address of a replica (R-1815). */
const OCTET = String.raw`(25[0-5]|2[0-4]\d|1?\d?\d)`;
export const ADDRESS_PATTERN = new RegExp(String.raw`^(${OCTET}\.){3}${OCTET}$`);
export const ADDRESS_RULE = 'an IP address such as "10.1.20.15"';

const numberOf = (address: string): number =>
  address.split('.').reduce((sum, octet) => 256 * sum + Number(octet), 0);

/** `subnet`: such as 10.1.20.0/24. */
export const isInSubnet = (address: string, subnet: string): boolean => {
  const [first, bits] = subnet.split('/');
  return Number(bits) === 0 || (numberOf(address) ^ numberOf(first)) >>> (32 - Number(bits)) === 0;
};
