/**
 * The buttons below the picture in layouts without a side pane: the likeliest next step, and one that opens the pane's
 * content.
 */
import { useState } from 'react';
import { Button } from '../../ui/controls/button.tsx';
import { useIsColumn } from '../../ui/layout/column.ts';
import { lazyComponent } from '../../ui/loading/lazy.tsx';
import { DialogPart, Part } from '../../ui/loading/part.tsx';
import { News, useNews, type NewsProps } from './news.tsx';
import { FirstButton } from './overview-band.tsx';
import { UpgradeStep } from './upgrade-step.tsx';

const StepButton = lazyComponent(async () => (await import('./step-button.tsx')).StepButton);
const Sheet = lazyComponent(async () => (await import('../../ui/layout/sheet.tsx')).Sheet);

export function Foot(props: NewsProps) {
  const { isWrong, isAway, mayHaveStep, isResult, hasHistory, isBuilding } = useNews();
  const [isOpen, setOpen] = useState(false);
  const isColumn = useIsColumn();
  const close = () => setOpen(false);
  const closing =
    <A extends unknown[]>(run: (...args: A) => void) =>
    (...args: A) => {
      close();
      run(...args);
    };
  const title = isResult ? 'More to try' : isWrong || isAway ? 'What to do' : isBuilding ? 'Next step' : null;
  return (
    <div className="overview-foot">
      {isColumn && <FirstButton />}
      {mayHaveStep && (
        <Part name="The next step" look="line" loading={null}>
          <StepButton isQuiet={isBuilding} />
        </Part>
      )}
      {title === null && <UpgradeStep />}
      {title !== null && <Button onClick={({ detail }) => detail < 2 && setOpen(true)}>{title}</Button>}
      {title === null && hasHistory && <Button onClick={() => props.onTab('time')}>Details</Button>}
      {isOpen && title !== null && (
        <DialogPart title={title} onClose={close}>
          <Sheet title={title} onClose={close}>
            <News
              goTo={props.goTo}
              onTab={closing(props.onTab)}
              onStep={close}
              onImport={closing(props.onImport)}
              onCompare={closing(props.onCompare)}
              onBuild={closing(props.onBuild)}
              onFaults={closing(props.onFaults)}
              onResume={closing(props.onResume)}
            />
          </Sheet>
        </DialogPart>
      )}
    </div>
  );
}
