/** Rows that are dragged from a list to another pane of the same window. */
type Drag = { dataTransfer: DataTransfer };

const TYPE = 'application/x-failover-lab-rows';

/** Kept here, because a browser hides the data of a drag until it is dropped. */
let dragged: readonly string[] = [];

export const startDragging = ({ dataTransfer }: Drag, ids: readonly string[]): void => {
  dragged = ids;
  dataTransfer.setData(TYPE, ids.join(' '));
  dataTransfer.effectAllowed = 'move';
  addEventListener('dragend', () => (dragged = []), { once: true });
};

/** The ids of the dragged rows; none if a file or a text is being dragged. */
export const draggedIds = ({ dataTransfer }: Drag): readonly string[] =>
  dataTransfer.types.includes(TYPE) ? dragged : [];
