/** The code for cards, menus and dragging. It loads lazily, so that the first render of the Map does not wait for it. */
export { AnswerTag } from './answer-tag.tsx';
export { MapCard } from './map-card.tsx';
export { cardOf } from '../../view-models/picture/card.ts';
export { selectionChoicesOf } from '../../view-models/picture/choices.ts';
export { partActions } from './part-actions.ts';
export { carriedOf, firstMovable, migrationKindFor } from './carried.ts';
export { ServiceCard } from './service-card.tsx';
