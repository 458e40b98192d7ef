/** Rows that are dragged from a list to another pane of the same window. */
type Drag = { dataTransfer: DataTransfer };

const TYPE = 'application/x-failover-lab-rows';

/** The dragged ids are stored here because browsers hide the drag data until the drop. */
let dragged: readonly string[] = [];

export const startDragging = ({ dataTransfer }: Drag, ids: readonly string[]): void => {
  dragged = ids;
  dataTransfer.setData(TYPE, ids.join(' '));
  dataTransfer.effectAllowed = 'move';
  addEventListener('dragend', () => (dragged = []), { once: true });
};

/** Returns the ids of the dragged rows; none if a file or text is being dragged. */
export const draggedIds = ({ dataTransfer }: Drag): readonly string[] =>
  dataTransfer.types.includes(TYPE) ? dragged : [];
