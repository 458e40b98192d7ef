/** What the picture needs once somebody points at it. The first picture does not wait for it. */
export { cardActions } from '../../explain/picture/card-actions.ts';
export { Card } from '../../widgets/picture/card-view.tsx';
export { cardOf } from '../../explain/picture/card.ts';
export { choicesOf } from '../../explain/picture/choices.ts';
export { actionsOf } from './actions.ts';
export { carriedOf, firstMovable, orderFor } from './carried.ts';
