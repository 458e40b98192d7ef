/** The engine keeps every disk on an array. One of this model stands for the disks inside the host that uses it. */
export const LOCAL_DISKS = 'Local disks';

export const isLocalDisks = ({ model }: { readonly model: string }): boolean => model === LOCAL_DISKS;
