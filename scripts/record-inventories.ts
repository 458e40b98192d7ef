/**
 * Runs the collector script and the usual exports in real PowerShell, against stand-in cmdlets, and records the output for
 * the tests: node scripts/record-inventories.ts. PowerShell is `pwsh` on the PATH, or the program in PWSH.
 */
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

const pathOf = (path: string): string => fileURLToPath(new URL(path, import.meta.url));

const collector = pathOf('../public/Get-FailoverLabInventory.ps1');
const folder = pathOf('../src/plan/import/inventory/forms/testing/recorded');

mkdirSync(folder, { recursive: true });
const { status, error } = spawnSync(
  process.env.PWSH ?? 'pwsh',
  ['-NoProfile', '-NonInteractive', '-File', pathOf('inventories/record.ps1'), collector, folder],
  {
    stdio: 'inherit',
    env: { ...process.env, POWERSHELL_TELEMETRY_OPTOUT: '1', POWERSHELL_UPDATECHECK: 'Off' },
  },
);
if (error)
  console.error(
    `PowerShell did not start (${error.message}). Install PowerShell 7, or set PWSH to its program.`,
  );
if (status !== 0) process.exit(1);
// A test compares it with the script, which therefore cannot change without being run.
writeFileSync(
  `${folder}/collector-sha256.txt`,
  createHash('sha256').update(readFileSync(collector)).digest('hex'),
);
