import { letOut } from '../../ui/door/let-out.ts';
import { textParcel } from '../../ui/door/parcel.ts';

export const NOT_SAVED = 'The file was not saved. Check the connection to the web server, then try again.\n';

/** Downloads a file that a command wrote. */
export const saveFile = ({ name, text }: { name: string; text: string }) => {
  const [, title, extension = 'txt'] = /^(.*?)(?:\.(csv|txt))?$/is.exec(name)!;
  return letOut(
    textParcel('shellFile', (rename) => ({
      title: rename(title),
      file: new Blob([rename(text)], { type: 'text/plain' }),
      extension,
    })),
  );
};
