package org.candour.casework.returns;

import org.candour.casework.store.returns.ReturnOf;

/** Identifies the return that one agency owes in one step, by case reference. */
public record ReturnAt(String reference, String review, String step, String agency) {
  ReturnOf of(String subject) {
    return new ReturnOf(subject, review, step, agency);
  }
}
