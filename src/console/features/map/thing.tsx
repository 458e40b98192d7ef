/** A selectable object of the picture. An ancestor handles its events, and identifies it by `data-id`. */
import { createContext, useContext, type ComponentType, type CSSProperties, type ReactNode } from 'react';
import type { Box } from '../../view-models/layout/geometry.ts';
import { partAttributes, type PicturePart } from '../../view-models/picture/part-state.ts';
import type { DraggedVm, Drag } from './use-drag.ts';

/** Draws what a drill has found out about an object. */
export type ObjectTag = ComponentType<{ id: string }>;

/**
 * `stop` is the one object that Tab reaches, `offer` the selected virtual machine if it can move, and `added` the parts
 * that a fix has added.
 */
type Pointing = {
  selected: string | null;
  stop: string | null;
  drag: Drag | null;
  offer: DraggedVm | null;
  Tag?: ObjectTag | undefined;
  added?: readonly string[] | undefined;
  /** The picture is only looked at, so none of its objects is a button. */
  isStill?: boolean;
  /** Only these objects are buttons, and Tab reaches each of them. */
  only?: readonly string[] | undefined;
  /** Draws each object in place of `Thing`, for a picture with marks of its own. */
  draw?: (props: ThingProps) => ReactNode;
};

export const PointingContext = createContext<Pointing>({
  selected: null,
  stop: null,
  drag: null,
  offer: null,
});

export const classes = (...names: (string | false | null | undefined)[]): string =>
  names.filter(Boolean).join(' ');

/** Casts CSS custom properties, which React's style type does not allow. */
export const variables = (values: Record<`--${string}`, string | number>): CSSProperties =>
  values as CSSProperties;

export type ThingProps = {
  id: string;
  part?: Pick<PicturePart, 'id' | 'kind' | 'state'>;
  label: string;
  className: string;
  style?: CSSProperties;
  /** Marks a duplicate that only the pointer reaches. The keyboard reaches the object elsewhere. */
  echo?: boolean;
  children?: ReactNode;
};

export function Thing(props: ThingProps) {
  const { id, part, label, className, style, children } = props;
  const { selected, stop, added, isStill, only, draw, Tag } = useContext(PointingContext);
  if (draw) return draw(props);
  const isOmitted = only?.includes(id) === false;
  const echo = isStill || isOmitted || props.echo;
  const common = {
    'data-id': id,
    ...(part && partAttributes(part)),
    className: classes(className, selected === id && 'map-selected', added?.includes(id) && 'map-added'),
    style,
    title: label,
  };
  const face = (
    <span className="map-face" role="img" aria-label={label} aria-hidden={isStill || props.echo}>
      {children}
    </span>
  );
  if (echo) return <div {...common}>{face}</div>;
  return (
    <button type="button" {...common} tabIndex={only || stop === id ? 0 : -1} aria-pressed={selected === id}>
      {face}
      {Tag && <Tag id={id} />}
    </button>
  );
}

/** Returns the Map object that contains the target of a DOM event. A second window has its own class `Element`. */
export const thingOf = (target: EventTarget): { id: string; element: HTMLElement } | null => {
  const element = (target as Partial<Element>).closest?.<HTMLElement>('[data-id]');
  return element?.dataset.id === undefined ? null : { id: element.dataset.id, element };
};

/** Returns the bounds of an element in the window. */
export const boxOf = (element: Element): Box => {
  const { left, top, width, height } = element.getBoundingClientRect();
  return { x: left, y: top, w: width, h: height };
};
