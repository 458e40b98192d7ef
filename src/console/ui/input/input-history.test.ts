import { beforeEach, expect, it } from 'vitest';
import { clearHistory, readHistory, rememberInput } from './input-history.ts';

const stored = () => JSON.parse(localStorage.getItem('failover-lab powershell /')!) as string[];

beforeEach(() => void clearHistory());

it.each([
  'Set-ClusterQuorum -CloudWitness -AccountName a -AccessKey madeup',
  'Set-ClusterQuorum -CloudWitness -Acco a -Acce:madeup',
  "$storageKey = 'madeup'",
  "$p = ConvertTo-SecureString 'madeup' -AsPlainText -Force",
  "@{ Password = 'madeup' }",
])('given %s, then Up finds it in its place, and the browser does not store it', (secret) => {
  for (const input of ['Get-VM', secret, '$table.Keys']) rememberInput(input);
  expect(readHistory()).toEqual(['Get-VM', secret, '$table.Keys']);
  expect(stored()).toEqual(['Get-VM', '$table.Keys']);
});

it('given the history of an earlier version, then this address takes it over without its secrets', () => {
  localStorage.setItem('powershell.history', JSON.stringify(['Get-VM', 'x -AccessKey madeup']));
  expect(readHistory()).toEqual(['Get-VM']);
  expect([stored(), localStorage.getItem('powershell.history')]).toEqual([['Get-VM'], '[]']);
});
