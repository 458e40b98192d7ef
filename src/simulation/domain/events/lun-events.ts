/** Events about creating, presenting, extending and deleting LUNs, and about moving virtual machines with their files. */
import type { SimEventInfo } from '../events.ts';

export const lunEvents = {
  //
  lunCreated: {
    area: 'disk',
    level: 'info',
    text: '{lun} was created on {array} with {megabytes} MB',
  },
  //
  lunPresented: { area: 'disk', level: 'info', text: '{lun} was presented to {to}' },
  //
  lunUnpresented: {
    area: 'disk',
    level: 'info',
    text: '{lun} is no longer presented to {from}',
  },
  //
  lunExtended: {
    area: 'disk',
    level: 'info',
    text: '{lun} was extended from {before} MB to {megabytes} MB',
  },
  //
  moveCopying: {
    area: 'vm',
    level: 'info',
    text: 'the files of {vm} are being copied to {lun} on {host}: {megabytes} MB',
  },
  // R-1405
  moveCopyingLive: {
    area: 'vm',
    level: 'info',
    text: 'the files and memory of {vm} are being copied live to {lun} on {host}: {megabytes} MB',
  },
  //
  moveOverSan: {
    area: 'vm',
    level: 'info',
    text: 'the storage of {vm} is moving over the SAN to {host}',
  },
  //
  vmMoved: {
    area: 'vm',
    level: 'info',
    text: '{vm} was moved to {lun} on {host}{availability}',
  },
  //
  moveLeftLun: {
    area: 'disk',
    level: 'info',
    text: '{lun} is empty and was moved to Available Storage',
  },
  //
  moveFailed: {
    area: 'vm',
    level: 'error',
    text: '{vm} could not be moved to {target} and stays whole on {lun}: {why}',
  },
  //
  moveCanceled: {
    area: 'vm',
    level: 'warning',
    text: 'the move of {vm} to {target} was canceled, and the virtual machine stays whole on {lun}',
  },
  //
  moveNotRestored: {
    area: 'vm',
    level: 'error',
    text: '{vm} was moved with all its files, but could not be started on {host}',
  },
} as const satisfies Record<string, SimEventInfo>;
