/**
 * Entry point of the workers that run the engine. Import nothing else here: chunks would then import this file, and WebKit
 * would run it a second time.
 */
import { serveAs } from './roles.ts';

serveAs(self.name);
