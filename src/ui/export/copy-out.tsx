import type { ComponentProps } from 'react';
import { CopyButton } from './copy-button.tsx';
import type { ExportKind } from './exports.ts';
import { letOut } from './let-out.ts';
import { textParcel, type Parcel } from './parcel.ts';

type CopyOutProps = Omit<ComponentProps<typeof CopyButton>, 'copy' | 'onCopied'> &
  // For a text in which names cannot be replaced one by one, such as a link.
  Partial<Pick<Parcel, 'isReal' | 'neutral'>> & { kind: ExportKind };

/** A button that copies a text through the door. */
export function CopyOut({ kind, isReal, neutral, ...props }: CopyOutProps) {
  const copy = (text: string) => {
    const usual = textParcel(kind, (rename) => ({ text: rename(text) }));
    return letOut({ ...usual, isReal: isReal ?? usual.isReal, neutral: neutral ?? usual.neutral });
  };
  return <CopyButton {...props} copy={copy} />;
}
