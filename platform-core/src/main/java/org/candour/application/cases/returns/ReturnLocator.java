package org.candour.application.cases.returns;

import org.candour.application.common.store.returns.ReturnKey;

/** Identifies the return that one agency owes in one step, by case reference. */
public record ReturnLocator(String reference, String review, String step, String agency) {
  ReturnKey of(String subject) {
    return new ReturnKey(subject, review, step, agency);
  }
}
