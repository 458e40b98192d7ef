import { useState } from 'react';
import { isTipOpen } from '../../../simulation/domain/load/pro.ts';
import { formatQuantity } from '../../../lib/format/format.ts';
import { Button } from '../../ui/controls/button.tsx';
import { useIsColumn } from '../../ui/layout/column.ts';
import { ProDialog } from './pro-dialog.tsx';
import { useTips } from './use-tips.ts';

/** The top bar's button for PRO tips, shown while there are open tips. */
export function ProButton() {
  const tips = useTips();
  const isColumn = useIsColumn();
  const [isShown, setShown] = useState(false);
  const count = tips.filter(isTipOpen).length;
  const label = formatQuantity(count, 'PRO tip');
  return (
    <>
      {(count > 0 || isShown) && (
        <span className="pro-button">
          <Button icon="hint" aria-label={label} onClick={() => setShown(true)}>
            {isColumn ? count : label}
          </Button>
        </span>
      )}
      {isShown && <ProDialog tips={tips} onClose={() => setShown(false)} />}
    </>
  );
}
