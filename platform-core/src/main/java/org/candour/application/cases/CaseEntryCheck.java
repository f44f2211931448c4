package org.candour.application.cases;

import java.util.List;
import org.candour.application.request.RequestContext;
import org.candour.domain.journal.JournalEntry;

/** A check on the entries that a command added, which rolls the command back if it fails. */
@FunctionalInterface
public interface CaseEntryCheck {
  void check(RequestContext request, RequestContext.OpenedCase before, List<JournalEntry> added);
}
