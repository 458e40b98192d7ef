/** Stands for a figure that is being calculated. A dash means that there is none. */
export function PendingFigure() {
  return (
    <b className="overview-zero" role="img" aria-label="Calculating" aria-busy>
      …
    </b>
  );
}
