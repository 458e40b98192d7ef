/** Marks the values of a datacenter file that we chose, until the user types over them. No mark changes a result. */

/** `assumed` names fields of the same row. With `name` among them, the whole row is our proposal. */
export type Assumable = { assumed?: string[] | undefined };

export const isAssumed = ({ assumed }: Assumable, field: string): boolean =>
  assumed?.includes(field) ?? false;
