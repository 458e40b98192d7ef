/** The console as a person handles it: everything by role and label. Reading what it shows is here, expecting is not. */
import type { BrowserContext, Locator, Page } from '@playwright/test';
import { timeText } from '../src/simulation/domain/text/clock-text.ts';
import { menuOpened } from './keys.ts';

export type ViewTitle =
  | 'Overview'
  | 'Hosts'
  | 'Virtual Machines'
  | 'Storage'
  | 'Backups'
  | 'Assessment'
  | 'Library'
  | 'Jobs'
  | 'Services'
  | 'Risks'
  | 'Options'
  | 'Validation'
  | 'Events'
  | 'Outages';
export type SpeedChoice = '1' | '5' | '20' | '100' | 'max';

/** A drill hides all of it. */
type Reproduction = { at: number; commands: unknown[]; datacenter: { startsAt: string } };

/** The views that share an entry of the view bar. */
const SHARED = {
  'Jobs and Events': ['Jobs', 'Events', 'Outages'],
  Storage: ['Storage', 'Backups'],
  Plan: ['Risks', 'Options'],
};

const GRIDS = {
  Hosts: 'Hosts',
  'Virtual Machines': 'Virtual machines',
  Services: 'Services',
  Storage: 'Storage',
  Library: 'Library',
  Jobs: 'Jobs',
  Events: 'Events',
  Outages: 'Outages',
} as const;

export class Lab {
  readonly page: Page;

  constructor(page: Page) {
    this.page = page;
  }

  /** Opens the console as a first visit does, and waits for the datacenter. */
  static async visit(page: Page, hash = ''): Promise<Lab> {
    await page.goto(`./${hash}`);
    const lab = new Lab(page);
    await lab.clock.waitFor();
    return lab;
  }

  /** A visit with a browser that saves data, and so neither loads parts ahead nor copies the files of the build. */
  static async open(page: Page, hash = ''): Promise<Lab> {
    await Lab.saveData(page);
    return Lab.visit(page, hash);
  }

  static async saveData(page: Page): Promise<void> {
    await page.addInitScript(() =>
      Object.defineProperty(navigator, 'connection', { value: { saveData: true }, configurable: true }),
    );
  }

  /** Another window on the same datacenter. */
  static async another(context: BrowserContext, hash = ''): Promise<Lab> {
    return Lab.open(await context.newPage(), hash);
  }

  /** Waits until the console has fetched all of its files in the background, and no longer needs its server. */
  async copied(): Promise<void> {
    // The copy begins at once when the window loses the focus.
    const isCopied = () =>
      dispatchEvent(new Event('blur')) && performance.getEntriesByName('all files copied').length > 0;
    await this.page.waitForFunction(isCopied, null, { polling: 200, timeout: 240_000 });
  }

  async choose(menu: string, entry: RegExp): Promise<void> {
    await this.page.getByRole('menuitem', { name: menu }).click();
    await this.page.getByRole('menuitem', { name: entry }).click();
  }

  /** Chooses the first result of the search. */
  async find(words: string): Promise<void> {
    await this.page.keyboard.press('Control+k');
    await this.search.fill(words);
    await this.search.press('Enter');
  }

  async whatIf(entry: RegExp): Promise<void> {
    await this.statusBar.getByRole('button', { name: 'What if…' }).click();
    await this.page.getByRole('menuitem', { name: entry }).click();
  }

  /** The entries of My datacenters in File, Open. */
  get kept(): Locator {
    return this.page.getByRole('region', { name: 'My datacenters' }).getByRole('listitem');
  }

  /** One of those that come with the app, by its title. */
  async openDatacenter(title: string): Promise<void> {
    await this.choose('File', /^Open/);
    const samples = this.page.getByRole('region', { name: 'Samples' });
    const card = samples.getByText(title, { exact: true });
    await card.waitFor({ state: 'attached' });
    if (!(await card.isVisible())) await samples.getByText(/more samples$/).click();
    await card.click();
    await this.page.getByRole('dialog').waitFor({ state: 'hidden' });
    await this.page.getByRole('heading', { level: 1, name: title, exact: true }).waitFor();
  }

  // ------------------------------------------------------------------------------------------------ window

  get clock(): Locator {
    return this.page.getByRole('timer', { name: 'Simulated time' });
  }

  /** Seconds since midnight in the datacenter's clock. */
  async seconds(): Promise<number> {
    const text = await this.clock.getByRole('strong').or(this.clock.locator('strong')).innerText();
    const [h, m, s] = text.split(':').map(Number);
    return h * 3_600 + m * 60 + s;
  }

  async show(view: ViewTitle): Promise<void> {
    if (view === 'Validation') {
      await this.page.keyboard.press('Alt+7');
      return this.details.getByRole('article').or(this.details.getByText('No cluster to validate')).waitFor();
    }
    if (view === 'Assessment') {
      await this.choose('File', /^Import/);
      await this.page.getByRole('button', { name: 'Physical servers' }).click();
      return this.page.getByRole('heading', { level: 2, name: view }).waitFor();
    }
    const link = (bar: string, name: string) =>
      this.page
        .getByRole('navigation', { name: bar })
        .getByRole('link', { name: new RegExp(`^${name}( [\\d,+]+)?$`) });
    const [entry] = Object.entries(SHARED).find(([, views]) => views.includes(view)) ?? [view];
    await link('Navigation', entry).click();
    if (view !== entry && view !== 'Risks') await link('Related views', view).click();
    await this.page.getByRole('heading', { level: 2, name: view, exact: true }).waitFor();
  }

  async setSpeed(speed: SpeedChoice): Promise<void> {
    await this.page.getByRole('combobox', { name: 'Speed' }).selectOption(speed);
  }

  async pause(): Promise<void> {
    await this.page.getByRole('group', { name: 'Time' }).getByRole('button', { name: 'Pause' }).click();
    await this.page.getByRole('button', { name: 'Play', exact: true }).waitFor();
  }

  async play(): Promise<void> {
    await this.page.getByRole('button', { name: 'Play', exact: true }).click();
    await this.page.getByRole('group', { name: 'Time' }).getByRole('button', { name: 'Pause' }).waitFor();
  }

  async step(): Promise<void> {
    await this.page.getByRole('button', { name: 'Step to the next event' }).click();
  }

  /** Lets simulated time go by at once and pauses, so that what is in progress stays for as long as a test looks. */
  async advance(ms: number): Promise<void> {
    await this.put('/transport', { kind: 'advance', ms });
    await this.drawn(await this.reproduction());
  }

  /**
   * Waits until the window shows this instant, because frames are drawn later than the API answers. It does not wait in a
   * drill, in the past, or if a lesson has started the clock again.
   */
  private async drawn({ at, datacenter }: Partial<Reproduction>): Promise<void> {
    if (at === undefined || !datacenter) return;
    for (;;) {
      const shown = await this.page.evaluate(async () => {
        await new Promise(requestAnimationFrame);
        return document.querySelector('.app-window:not([data-past]) .app-clock strong')?.textContent;
      });
      if (!shown || shown === timeText(datacenter.startsAt, at)) return;
      if ((await this.reproduction()).at !== at) return;
    }
  }

  get healthyHosts(): Locator {
    return this.page.getByRole('treeitem', { name: /^[^,]+, OK\b/ });
  }

  get strip(): Locator {
    return this.page.getByRole('slider', { name: 'History' });
  }

  get statusBar(): Locator {
    return this.page.getByRole('contentinfo', { name: 'Status' });
  }

  /** Loads later than the figures of the Overview, and then hides them and their buttons. */
  get ending(): Locator {
    return this.page.getByRole('region', { name: 'Where the time went' });
  }

  /** Has the count of available virtual machines: a figure of the Overview, or in other views the bottom bar. */
  get available(): Locator {
    return this.page.locator(
      '.overview-figures > :has(> dt:text-is("Machines available")), .app-summary > :last-child',
    );
  }

  // ------------------------------------------------------------------------------------------------- grids

  grid(view: keyof typeof GRIDS): Locator {
    return this.page.getByRole('grid', { name: GRIDS[view] });
  }

  row(view: keyof typeof GRIDS, name: string): Locator {
    return this.grid(view)
      .getByRole('row')
      .filter({ has: this.page.getByRole('gridcell', { name, exact: true }) });
  }

  /** The text of a cell, by the title of its column. */
  async cell(view: keyof typeof GRIDS, name: string, column: string): Promise<string> {
    await this.row(view, name).waitFor();
    const titles = await this.grid(view).getByRole('columnheader').allInnerTexts();
    const at = titles.findIndex((title) => title.trim() === column);
    if (at < 0) throw new Error(`${view} has no column ${column}: ${titles.join(', ')}`);
    return (await this.row(view, name).getByRole('gridcell').nth(at).innerText()).trim();
  }

  /** Ticks a column of the open list, unless it is shown. */
  async showColumn(name: string): Promise<void> {
    const { page } = this;
    await page.getByRole('button', { name: 'Columns' }).click();
    await menuOpened(page);
    await page.getByRole('menuitem', { name: 'More columns' }).press('ArrowRight');
    const entry = page.getByRole('menuitemcheckbox', { name, exact: true });
    if (!(await entry.isChecked())) await entry.click();
    await page.mouse.click(40, 20);
    await page.getByRole('menu').first().waitFor({ state: 'hidden' });
  }

  async select(view: keyof typeof GRIDS, name: string): Promise<void> {
    await this.row(view, name).getByRole('gridcell').first().click();
  }

  get actions(): Locator {
    return this.page.getByRole('complementary', { name: 'Actions' });
  }

  async act(label: string | RegExp): Promise<void> {
    await this.actions.getByRole('button', { name: label }).click();
  }

  /** An action in a submenu of the Actions pane. */
  async actIn(submenu: string | RegExp, entry: string | RegExp): Promise<void> {
    await this.act(submenu);
    await this.page.getByRole('menu').getByRole('menuitem', { name: entry }).click();
  }

  /** The button New above a list, and the entry of its menu if it has one. */
  async create(entry?: string): Promise<void> {
    await this.page.locator('.ui-view-title').getByRole('button', { name: /^New/ }).click();
    if (entry) await this.page.getByRole('menuitem', { name: entry }).click();
  }

  get details(): Locator {
    return this.page.getByRole('region', { name: 'Details' });
  }

  /** Opens the details below the picture of the Overview. */
  async lookCloser(link: 'Where the time goes' | 'Events' | 'Charts'): Promise<void> {
    await this.page.getByRole('region', { name: 'Look closer' }).getByRole('button', { name: link }).click();
  }

  async openTab(name: string): Promise<void> {
    await this.details.getByRole('tab', { name, exact: true }).click();
  }

  // ------------------------------------------------------------------------------------------------- orders

  async killNode(name: string): Promise<void> {
    await this.find(`kill ${name}`);
    const dialog = this.page.getByRole('dialog', { name: /^Kill / });
    await dialog.getByRole('button', { name: `Kill ${name}` }).click();
    await dialog.waitFor({ state: 'hidden' });
  }

  /** Takes only this step of the way back to normal. */
  async restorePower(name: string): Promise<void> {
    await this.show('Overview');
    const plan = await this.openPlan();
    await this.ordered(() =>
      plan.getByRole('button', { name: `Only this step: Restore power to ${name}` }).click(),
    );
    await plan.waitFor({ state: 'hidden' });
  }

  /** Opens the steps of Return to normal. */
  async openPlan(): Promise<Locator> {
    await this.page.getByRole('button', { name: 'Show the steps…' }).click();
    return this.page.getByRole('dialog', { name: 'Recovery plan' });
  }

  /** Starts an action that has no dialog to close, and waits until it is accepted: `advance` could overtake it. */
  async ordered(start: () => Promise<void>): Promise<void> {
    const count = async () => (await this.reproduction()).commands.length;
    const before = await count();
    await start();
    while ((await count()) === before) await this.page.evaluate(() => new Promise(requestAnimationFrame));
  }

  async pauseVm(vm: string): Promise<void> {
    await this.show('Virtual Machines');
    await this.select('Virtual Machines', vm);
    await this.actIn(/^Power/, 'Pause');
    await this.row('Virtual Machines', vm).getByRole('gridcell', { name: 'Paused', exact: true }).waitFor();
  }

  async quickMigrate(vm: string, to: string): Promise<void> {
    await this.show('Virtual Machines');
    await this.select('Virtual Machines', vm);
    await this.act(/^Migrate/);
    const dialog = this.page.getByRole('dialog', { name: /^Migrate / });
    await dialog.getByRole('radio', { name: new RegExp(to) }).check();
    await dialog.getByRole('button', { name: /^(Live m|M)igrate/ }).click();
    await dialog.waitFor({ state: 'hidden' });
  }

  // ---------------------------------------------------------------------------------- the form of everything

  /** The box above the list of commands and faults. */
  get search(): Locator {
    return this.page.getByRole('dialog').getByRole('combobox', { name: /^Search/ });
  }

  get form(): Locator {
    return this.page.getByRole('dialog').getByRole('form');
  }

  async chooseCommand(name: string): Promise<void> {
    await this.page.keyboard.press('Control+k');
    await this.search.fill(name);
    await this.page.getByRole('option', { name: new RegExp(`^${name}(?!.*Glossary$)`) }).click();
    await this.form.waitFor();
  }

  get faultSearch(): Locator {
    return this.page.getByRole('searchbox', { name: 'Search for a fault' });
  }

  /** In the open dialog Break something: the fault that is found by these words, on these things. */
  async injectChosen(words: string, fields: Record<string, string>, button: string): Promise<void> {
    await this.faultSearch.fill(words);
    for (const [name, option] of Object.entries(fields))
      await this.form.getByRole('combobox', { name }).selectOption(option);
    const staysOpen = await this.page.getByLabel('Then add another').isChecked();
    await this.page.getByRole('dialog').getByRole('button', { name: button, exact: true }).click();
    await (staysOpen
      ? this.page.getByText('Choose the next fault.').waitFor()
      : this.form.waitFor({ state: 'hidden' }));
  }

  // ---------------------------------------------------------------------------------------------------- API

  /** Reads from the management API, over the page's service worker once that is there. */
  async read<T>(path: string): Promise<T> {
    return this.page.evaluate(async (below) => {
      const ours = async (): Promise<unknown> => {
        const response = await fetch(`./api/v1${below}`);
        if (response.headers.has('X-Failover-Lab')) return response.json();
        await new Promise(requestAnimationFrame);
        return ours();
      };
      return ours();
    }, path) as Promise<T>;
  }

  private reproduction(): Promise<Reproduction> {
    return this.read('/datacenter/reproduction');
  }

  async put(path: string, body: unknown): Promise<void> {
    // From the first answer on the service worker is there, and takes what is put.
    await this.read('/transport');
    await this.page.evaluate(
      async ([below, text]) => {
        const headers = { 'Content-Type': 'application/json' };
        const response = await fetch(`./api/v1${below}`, { method: 'PUT', headers, body: text });
        if (!response.ok) throw new Error(await response.text());
      },
      [path, JSON.stringify(body)],
    );
  }

  /** Opens a datacenter file, pauses it at an instant, and reads the state there. */
  async runFile(scenario: unknown, until: number): Promise<unknown> {
    await this.put('/datacenter', { scenario });
    await this.put('/transport', { kind: 'pause' });
    const { at } = await this.reproduction();
    if (at < until) await this.put('/transport', { kind: 'advance', ms: until - at });
    const state = await this.reproduction();
    await this.drawn(state);
    return state;
  }

  async hash(): Promise<string> {
    return (await this.read<{ hash: string }>('/datacenter/reproduction')).hash;
  }
}
