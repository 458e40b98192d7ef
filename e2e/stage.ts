/** The stage as a presenter handles it. */
import type { Locator, Page } from '@playwright/test';
import { layoutFaults } from './layout.ts';

export class Stage {
  readonly page: Page;
  readonly screen: Locator;
  readonly sentence: Locator;
  readonly menu: Locator;
  /** Shown until a beat has ended. */
  readonly badge: Locator;

  /** `desk`: the first window, which has the menu while the stage is in a second one. */
  constructor(page: Page, desk = page) {
    this.page = page;
    this.screen = page.getByRole('main', { name: 'Stage' });
    this.sentence = this.screen.getByRole('heading', { level: 1 });
    this.menu = desk.getByRole('navigation', { name: 'Stories and menu' });
    this.badge = page.locator('.stage-badge').last();
  }

  /** Shows the open datacenter. While nothing has happened there, the stage begins with its menu. */
  static async open(page: Page): Promise<Stage> {
    await page.getByRole('button', { name: 'Present', exact: true }).click();
    const stage = new Stage(page);
    await stage.screen.waitFor();
    if (await stage.menu.isVisible()) await stage.choose('Show the open datacenter');
    return stage;
  }

  async press(...keys: string[]): Promise<void> {
    for (const key of keys) await this.page.keyboard.press(key);
  }

  /** Chooses an entry of the menu with the buttons of a clicker. A story may be among all the others. */
  async choose(label: string): Promise<void> {
    await this.prepared();
    if (!(await this.menu.isVisible())) await this.press('Escape');
    if (!(await this.#select(label))) {
      await this.#select('All stories');
      await this.menu.getByRole('region', { name: 'All stories' }).waitFor();
      await this.#select(label);
    }
    await this.menu.waitFor({ state: 'hidden' });
    await this.prepared();
  }

  /** Waits until the worker has played all beats of a story. */
  async prepared(): Promise<void> {
    await this.screen.locator('[aria-busy=true]').waitFor({ state: 'detached' });
  }

  async #select(label: string): Promise<boolean> {
    await this.menu.locator(':focus').waitFor();
    const labels = await this.menu.getByRole('button').allInnerTexts();
    const wanted = labels.findIndex((one) => one.startsWith(label));
    if (wanted < 0) return false;
    const steps = wanted - labels.indexOf(await this.menu.locator(':focus').innerText());
    await this.press(...Array<string>(Math.abs(steps)).fill(steps < 0 ? 'PageUp' : 'PageDown'), '.');
    return true;
  }

  /** Presses a key and skips what it plays. Both happen in one task, because a short beat could end in between. */
  async skip(first = 'PageDown'): Promise<void> {
    await this.prepared();
    await this.page.evaluate(async (key) => {
      dispatchEvent(new KeyboardEvent('keydown', { key }));
      await Promise.resolve();
      if (document.querySelector('.stage-badge:not(:empty)'))
        dispatchEvent(new KeyboardEvent('keydown', { key: 'PageDown' }));
    }, first);
  }

  async secondWindow(): Promise<Stage> {
    const [popup] = await Promise.all([this.page.waitForEvent('popup'), this.press('w')]);
    return new Stage(popup, this.page);
  }

  /** Every element but the controls and the moving dots, with its text and place. */
  picture(): Promise<string[]> {
    return this.screen
      .locator(':not(.stage-controls, .stage-controls *, .flow-signs *)')
      .evaluateAll((all) => {
        // The bars of a board grow when it opens.
        for (const animation of document.getAnimations())
          if (animation.effect?.getComputedTiming().endTime !== Infinity && animation instanceof CSSAnimation)
            animation.finish();
        return all.map(
          (one) =>
            `${one.getAttribute('data-tone')} ${one.childElementCount || one.textContent.replaceAll(/\s/g, ' ')} ${JSON.stringify(one.getBoundingClientRect())}`,
        );
      });
  }

  /** Text that is cut, or too small for the back row at 1280x720. */
  async faults(): Promise<string[]> {
    const small = await this.screen.locator('*').evaluateAll((all) =>
      all
        .filter((one) => {
          const { fontSize } = getComputedStyle(one);
          const frame = one.closest('.map-frame');
          return (
            one.textContent &&
            parseFloat(fontSize) * Number(frame ? getComputedStyle(frame).scale : 1) < 17.99
          );
        })
        .map((one) => `small: ${one.textContent}`),
    );
    return [...small, ...(await layoutFaults(this.page))];
  }
}
