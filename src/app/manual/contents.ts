/** Scrolls the contents to the page that is shown. */
export const showCurrentPage = (): void => {
  // Not `scrollIntoView`, which would scroll the page, too.
  const current = document.querySelector<HTMLElement>('[aria-current]');
  if (current && current.offsetTop > innerHeight * 0.7)
    current.closest('nav')!.scrollTop = current.offsetTop - innerHeight / 2;
};
