/** The field for a vendor's quote on what the recommended design buys. */
import { useState } from 'react';
import { quotableOrderIn } from '../model/quote.ts';
import type { ComparedDesigns } from './compared.ts';
import { FigureInput } from './figure-inputs.tsx';

export function QuoteInput({ decision, money }: Pick<ComparedDesigns, 'decision' | 'money'>) {
  // The purchase is unknown while the designs are being compared, so the field uses the last complete decision.
  const [known, setKnown] = useState(decision.isComplete ? decision : null);
  if (decision.isComplete && known !== decision) setKnown(decision);
  const purchase = known && quotableOrderIn(known);
  return (
    purchase && (
      <FigureInput
        name="quote"
        label="Vendor’s quote for hardware and licenses"
        money={money}
        {...purchase}
      />
    )
  );
}
