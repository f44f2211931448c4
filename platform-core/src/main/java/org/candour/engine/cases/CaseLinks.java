package org.candour.engine.cases;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.candour.domain.journal.CaseLinkEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.rule.Reason;

/** Derives the links that are in force from a case's entries. */
public final class CaseLinks {
  public static final Reason BUSINESS_UNIT_ONLY =
      Reason.authority("Only the business unit can link or unlink cases.");

  private CaseLinks() {}

  /** Returns the reason for each link by the other case's reference, oldest first. */
  public static Map<String, CaseLinkEvent.Relation> in(List<JournalEntry> entries) {
    Map<String, CaseLinkEvent.Relation> links = new LinkedHashMap<>();
    for (JournalEntry entry : entries) {
      if (entry.event() instanceof CaseLinkEvent.CaseLinked linked) {
        links.put(linked.reference(), linked.reason());
      } else if (entry.event() instanceof CaseLinkEvent.CaseUnlinked unlinked) {
        links.remove(unlinked.reference());
      }
    }
    return links;
  }
}
