import type { BadRequest } from './bad-request.ts';

export const BAD_PARAMETERS: BadRequest[] = [
  {
    given: 'a parameter that nobody knows',
    request: 'GET /hosts?colour=red',
    says: '400 invalid-query colour: "colour" is not a known field.',
  },
  {
    given: 'a parameter in Windows-1252',
    request: 'GET /hosts?q=M%FCnchen',
    says: '400 invalid-query q: "q" is not UTF-8.',
  },
  {
    given: 'a parameter that is a property of every object',
    request: 'GET /hosts?__proto__=1',
    says: '400 invalid-query __proto__: "__proto__" is not a known field.',
  },
  {
    given: 'a parameter of an order',
    request: 'POST /virtual-machines/vm:1/save?force=true',
    says: '400 invalid-query force: "force" is not a known field.',
  },
  {
    given: 'a forecast without the object of its action',
    request: 'GET /action-forecast?action=restartHost',
    says: '400 invalid-query host: "host" is missing; it must be given for restartHost.',
  },
  {
    given: 'a forecast with a field of another action',
    request: 'GET /action-forecast?action=evictNode&host=host:1&model=NM',
    says: '400 invalid-query model: "model" is "NM"; it must be left out for evictNode.',
  },
  {
    given: 'a forecast for a group that does not exist',
    request: 'GET /action-forecast?action=offlineGroup&group=group:999',
    says: '404 unknown-group group:',
  },
  {
    given: 'a forecast for a pool that does not exist',
    request: 'GET /action-forecast?action=poolFill&array=array:999',
    says: '404 unknown-array',
  },
  {
    given: 'a parameter given twice',
    request: 'GET /hosts?limit=1&limit=2',
    says: '400 invalid-query limit: "limit" appears more than once.',
  },
  {
    given: 'a page of nothing',
    request: 'GET /hosts?limit=0',
    says: '400 invalid-query limit: "limit" is "0"; it must be a whole number from 1 to 1,000.',
  },
  {
    given: 'a page that is too large',
    request: 'GET /hosts?limit=1001',
    says: '400 invalid-query limit: "limit" is "1001"; it must be a whole number from 1 to 1,000.',
  },
  {
    given: 'a page size that is not written in digits',
    request: 'GET /hosts?limit=1e2',
    says: '400 invalid-query limit: "limit" is "1e2"; it must be a whole number from 1 to 1,000.',
  },
  {
    given: 'an empty page size',
    request: 'GET /hosts?limit=',
    says: '400 invalid-query limit: "limit" is ""; it must be a whole number from 1 to 1,000.',
  },
  {
    given: 'a page after something that is not there',
    request: 'GET /hosts?after=host:99',
    says: '400 invalid-query after: The filtered list does not contain host:99. It may have been removed or changed.',
  },
  {
    given: 'a filter without a value',
    request: 'GET /hosts?filter=name',
    says: '400 invalid-query filter: "filter" is "name"; it must be field:value, with one of the fields id, name, model, cluster, node, install, hostGroup, ramMB, logicalCpus, fabric, power.kind, vms.',
  },
  {
    given: 'a filter by a field that is not there',
    request: 'GET /virtual-machines?filter=colour:red',
    says: '400 invalid-query filter: "filter" is "colour:red"; it must be field:value, with one of the fields id, name, guest, app, ramMB, usedMB, vcpus, diskMB, group, phase.kind, phase.on, lastHost, memoryLost.',
  },
  {
    given: 'a filter by a property of every object',
    request: 'GET /virtual-machines?filter=__proto__:x',
    says: '400 invalid-query filter: "filter" is "__proto__:x"; it must be field:value, with one of the fields id, name, guest, app, ramMB, usedMB, vcpus, diskMB, group, phase.kind, phase.on, lastHost, memoryLost.',
  },
  {
    given: 'more filters than are taken',
    request: `GET /hosts?${Array.from({ length: 6 }, () => 'filter=name:a').join('&')}`,
    says: '400 invalid-query filter: "filter" is a list with 6 entries; it must be at most 5 filters.',
  },
  {
    given: 'a filter that is too long',
    request: `GET /hosts?filter=name:${'a'.repeat(300)}`,
    says: '400 invalid-query filter: "filter" is "name:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa…; it must be text of at most 200 characters.',
  },
  {
    given: 'an order by a field that is not there',
    request: 'GET /faults?sort=constructor',
    says: '400 invalid-query sort: "sort" is "constructor"; it must be one of "id", "fault.kind", "fault.host", "since", "-id", "-fault.kind", "-fault.host", "-since".',
  },
  {
    given: 'an empty search',
    request: 'GET /hosts?q=',
    says: '400 invalid-query q: "q" is ""; it must be text of at least 1 character.',
  },
  {
    given: 'events of an unknown level',
    request: 'GET /events?level=fatal',
    says: '400 invalid-query level: "level" is "fatal"; it must be one of "info", "warning", "error", "critical".',
  },
  {
    given: 'events before a fact with a negative number',
    request: 'GET /events?before=-1',
    says: '400 invalid-query before: "before" is "-1"; it must be a whole number of 0 or more.',
  },
  {
    given: 'events of a virtual machine named by a host',
    request: 'GET /events?vm=host:1',
    says: '400 invalid-query vm: "vm" is "host:1"; it must be the id of a virtual machine, such as vm:1.',
  },
  {
    given: 'performance of nothing',
    request: 'GET /performance',
    says: '400 invalid-query key: "key" is missing; it must be a measured quantity, such as memory|host:1, save|host:1, restore|hosts or vms|running.',
  },
  {
    given: 'performance of what is not measured',
    request: 'GET /performance?key=cpu|host:1',
    says: '400 invalid-query key: "key" is "cpu|host:1"; it must be a measured quantity, such as memory|host:1, save|host:1, restore|hosts or vms|running.',
  },
  {
    given: 'performance from after its end',
    request: 'GET /performance?key=vms|running&from=9&to=3',
    says: '400 invalid-query from: "from" is 9, which is later than "to", 3.',
  },
  {
    given: 'a branch that is not there',
    request: 'GET /hosts?branch=what-if',
    says: '404 unknown-view branch: There is no branch with the name what-if.',
  },
  {
    given: 'a branch with a bad name',
    request: 'GET /hosts?branch=a%20b',
    says: '400 invalid-query branch: "branch" is "a b"; it must be the name of a branch, such as main.',
  },
  {
    given: 'an instant in the future',
    request: 'GET /virtual-machines/vm:1?asOf=4711',
    says: '404 unknown-view asOf: 4711 ms is in the future: the branch Main ends at 0 ms.',
  },
  {
    given: 'an instant that is no number',
    request: 'GET /hosts?asOf=yesterday',
    says: '400 invalid-query asOf: "asOf" is "yesterday"; it must be live, shown, or a time in simulated milliseconds.',
  },
  {
    given: 'the document of the API at an instant',
    request: 'GET /openapi.json?asOf=5',
    says: '404 unknown-view asOf: This request is possible only in the present of the current branch.',
  },
  {
    given: 'an order in the past',
    request: 'POST /virtual-machines/vm:1/save?asOf=5',
    says: '404 unknown-view asOf: This request is possible only in the present of the current branch.',
  },
  {
    given: 'an order on another branch',
    request: 'PUT /transport?branch=what-if',
    body: { kind: 'play' },
    says: '404 unknown-view branch: This request is possible only in the present of the current branch.',
  },
];

export const BAD_HEADERS: BadRequest[] = [
  {
    given: 'an If-Match that is not quoted',
    request: 'POST /datacenter/start-again',
    headers: { 'If-Match': 'abc' },
    says: '400 invalid-header If-Match: "If-Match" is "abc"; it must be * or the ETag of an earlier response, including its quotation marks.',
  },
  {
    given: 'an If-Match of something else',
    request: 'POST /datacenter/start-again',
    headers: { 'If-Match': '"0123456789abcdef"' },
    says: '412 changed-meanwhile If-Match: The datacenter does not match the ETag in If-Match. It may have changed since it was read.',
  },
  {
    given: 'a weak If-Match',
    request: 'PUT /transport',
    body: { kind: 'play' },
    headers: { 'If-Match': 'W/"0123456789abcdef"' },
    says: '412 changed-meanwhile If-Match: The clock does not match the ETag in If-Match. It may have changed since it was read.',
  },
  {
    given: 'an If-Match of a node that has changed',
    request: 'POST /hosts/host:1/pause-node',
    headers: { 'If-Match': '"0123456789abcdef"' },
    says: '412 changed-meanwhile If-Match: The node does not match the ETag in If-Match. It may have changed since it was read.',
  },
  {
    given: 'an If-Match where it has no meaning',
    request: 'POST /virtual-machines/vm:1/save',
    headers: { 'If-Match': '*' },
    says: '400 invalid-header If-Match: "If-Match" is not supported by this operation.',
  },
  {
    given: 'an If-None-Match that is not quoted',
    request: 'GET /hosts',
    headers: { 'If-None-Match': 'abc' },
    says: '400 invalid-header If-None-Match: "If-None-Match" is "abc"; it must be * or the ETag of an earlier response, including its quotation marks.',
  },
  {
    given: 'a gesture with a colon',
    request: 'POST /virtual-machines/vm:1/save',
    headers: { Gesture: 'saved:1' },
    says: '400 invalid-header Gesture: "Gesture" is "saved:1"; it must be text of 1 to 64 letters, digits, hyphens or underscores.',
  },
  {
    given: 'an idempotency key with a space',
    request: 'POST /virtual-machines/vm:1/save',
    headers: { 'Idempotency-Key': 'a b' },
    says: '400 invalid-header Idempotency-Key: "Idempotency-Key" is "a b"; it must be text of 1 to 100 visible characters without spaces.',
  },
  {
    given: 'an idempotency key that is too long',
    request: 'POST /virtual-machines/vm:1/save',
    headers: { 'Idempotency-Key': 'k'.repeat(101) },
    says: '400 invalid-header Idempotency-Key: "Idempotency-Key" is "kkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkk…; it must be text of 1 to 100 visible characters without spaces.',
  },
  {
    given: 'an empty idempotency key',
    request: 'POST /virtual-machines/vm:1/save',
    headers: { 'Idempotency-Key': '' },
    says: '400 invalid-header Idempotency-Key: "Idempotency-Key" is ""; it must be text of 1 to 100 visible characters without spaces.',
  },
];
