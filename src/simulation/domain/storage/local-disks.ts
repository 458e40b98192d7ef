/** The model name of an array that stands for the disks inside a host, because the engine keeps every disk on an array. */
export const LOCAL_DISKS = 'Local disks';

export const isLocalDisks = ({ model }: { readonly model: string }): boolean => model === LOCAL_DISKS;
