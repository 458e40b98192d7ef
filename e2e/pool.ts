/** Observes the pool of workers, and loses requests to it. */
import type { Page } from '@playwright/test';

export const poolWorkers = (page: Page) =>
  page.workers().filter((one) => one.url().includes('engine.worker'));

/** Loses the next request for this task, so that it runs until it is canceled. `<html>` then has `data-lost`. */
export const loseNextTask = (page: Page, task: string) =>
  page.evaluate((name) => {
    const post = Reflect.get<Worker, 'postMessage'>(Worker.prototype, 'postMessage');
    type Request = { argumentList?: { value?: { task?: string } }[] };
    Worker.prototype.postMessage = function (this: Worker, message: Request) {
      if (message.argumentList?.[0]?.value?.task !== name) return post.call(this, message);
      Worker.prototype.postMessage = post;
      document.documentElement.dataset.lost = name;
    };
  }, task);
