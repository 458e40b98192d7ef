/** Marks the values of a datacenter file that we chose, until the user types over them. No mark changes a result. */

/** `assumed` names fields of the same row. With `name` among them, the whole row is our proposal. */
export type Assumable = { assumed?: string[] | undefined };

export const isAssumed = ({ assumed }: Assumable, field: string): boolean =>
  assumed?.includes(field) ?? false;

/** Returns the row with entered values, which are no longer assumed even if they equal ours. */
export const typedOver = <Row extends Assumable>(row: Row, change: Partial<Row>): Row => {
  const { assumed = [], ...values } = { ...row, ...change };
  const still = assumed.filter((field) => !Object.hasOwn(change, field));
  return { ...values, ...(still.length > 0 && { assumed: still }) } as Row;
};
