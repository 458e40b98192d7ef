import { Component, type ReactNode } from 'react';

/** An error caught in a part, and a callback to render the part again. */
export type CaughtError = {
  error: unknown;
  /** The number of times that the user has retried. */
  tries: number;
  onTryAgain: () => void;
};

type BoundaryProps = {
  /** Identifies what the user is viewing. A change resets the error. */
  about: string;
  instead: (broken: CaughtError) => ReactNode;
  children: ReactNode;
};

type BoundaryState = { about: string; failure: { error: unknown } | null; tries: number };

/** An error boundary: it renders `instead` if its children throw, so that the rest of the window keeps working. */
export class Boundary extends Component<BoundaryProps, BoundaryState> {
  override state: BoundaryState = { about: this.props.about, failure: null, tries: 0 };

  static getDerivedStateFromError(error: unknown): Partial<BoundaryState> {
    return { failure: { error } };
  }

  static getDerivedStateFromProps({ about }: BoundaryProps, state: BoundaryState): BoundaryState | null {
    return about === state.about ? null : { about, failure: null, tries: 0 };
  }

  override render() {
    const { failure, tries } = this.state;
    if (failure === null) return this.props.children;
    const onTryAgain = () => this.setState({ failure: null, tries: tries + 1 });
    return this.props.instead({ error: failure.error, tries, onTryAgain });
  }
}
