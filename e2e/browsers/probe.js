/** Runs before the app in each page of the journey, and gives it what WebKit's WebDriver cannot. */

// Errors are kept in the storage of the tab, which outlasts the page.
const note = (error) => (sessionStorage.errors = `${sessionStorage.errors ?? ''}${error}\n`);
addEventListener(
  'error',
  ({ message, target }) => {
    if (message) note(message);
    // A page that is left cancels the files that it is loading.
    else if (!('leaving' in document.documentElement.dataset))
      note(`Not loaded: ${target.src ?? target.href}`);
  },
  true,
);
addEventListener('unhandledrejection', ({ reason }) => note(`Unhandled: ${reason}`));
addEventListener('securitypolicyviolation', ({ violatedDirective }) =>
  note(`Refused by ${violatedDirective}`),
);
const { error } = console;
console.error = (...parts) => {
  note(parts.join(' '));
  error(...parts);
};

// The dialogs for files belong to the system. The file that is saved is kept here, and is chosen when one is asked for.
let saved;
const blobs = new Map();
const createObjectURL = URL.createObjectURL.bind(URL);
URL.createObjectURL = (blob) => {
  const address = createObjectURL(blob);
  blobs.set(address, blob);
  return address;
};
HTMLAnchorElement.prototype.click = function () {
  if (!this.download) return HTMLElement.prototype.click.call(this);
  saved = new File([blobs.get(this.href)], this.download);
  document.documentElement.dataset.saved = saved.name;
};
HTMLInputElement.prototype.click = function () {
  if (this.type !== 'file') return HTMLElement.prototype.click.call(this);
  const chosen = new DataTransfer();
  chosen.items.add(saved);
  this.files = chosen.files;
  this.dispatchEvent(new Event('change'));
};

// As in the other journeys, parts are loaded only when they are shown. Loading all takes three times as long as the start.
Object.defineProperty(navigator, 'connection', { value: { saveData: true } });
