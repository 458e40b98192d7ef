/** Evidence that a learner can request in a drill, besides reading the console. The durations are our own assumptions. */
import { MINUTE, SECOND, type SimMs } from '../units.ts';

export const EVIDENCE_KINDS = ['ping', 'controller', 'call'] as const;
export type EvidenceKind = (typeof EVIDENCE_KINDS)[number];

export const EVIDENCE_DURATIONS: Record<EvidenceKind, SimMs> = {
  ping: 10 * SECOND,
  controller: MINUTE,
  call: 5 * MINUTE,
};

/** A request for evidence. `of` names a host, or for a ping also a virtual machine. A call has none. */
export type Inquiry = { at: SimMs; evidence: EvidenceKind; of?: string | undefined };

/** The answer describes the datacenter at `endsAt`, and is null until then. `responds`: whether anything answered. */
export type ShownEvidence = Inquiry & {
  text: string;
  endsAt: SimMs;
  answer: { responds: boolean; text: string } | null;
};

export const inquiryText = ({ evidence, of }: Omit<Inquiry, 'at'>, other = 'the other room'): string =>
  ({ ping: `Ping ${of}`, controller: `Ask the management controller of ${of}`, call: `Call ${other}` })[
    evidence
  ];
