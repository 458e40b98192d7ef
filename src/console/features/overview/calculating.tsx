/** The placeholder for a figure that is being calculated. A dash, in contrast, means that there is no figure. */
export function PendingFigure() {
  return (
    <b className="overview-zero" role="img" aria-label="Calculating" aria-busy>
      …
    </b>
  );
}
