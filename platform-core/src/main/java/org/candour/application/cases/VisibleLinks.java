package org.candour.application.cases;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.candour.application.common.request.RequestContext;
import org.candour.domain.journal.CaseLinkEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.pathway.ReviewType;
import org.candour.engine.access.VisibleCase;
import org.candour.engine.retention.RetentionStatus;

/**
 * Decides who may know that two cases are linked: a full reader of both, until either is erased.
 * The engine sees one case at a time, so it hides these entries from everyone, and they are
 * restored here.
 */
record VisibleLinks(RequestContext request) {

  /** Returns the visible entries, with those about links that the caller may know of. */
  List<JournalEntry> addTo(VisibleCase visible, List<JournalEntry> whole) {
    List<JournalEntry> links =
        whole.stream().filter(entry -> entry.event() instanceof CaseLinkEvent).toList();
    if (links.isEmpty()
        || !visible.toDeclare().isEmpty()
        || visible.limited().contains(ReviewType.OF_CASE)
        || RetentionStatus.ended(whole).isPresent()) {
      return visible.journal();
    }
    return Stream.concat(
            visible.journal().stream(),
            links.stream().filter(entry -> reads(((CaseLinkEvent) entry.event()).reference())))
        .sorted(Comparator.comparingLong(JournalEntry::sequence))
        .toList();
  }

  private boolean reads(String reference) {
    return request
        .open(reference)
        .filter(other -> other.undeclared().isEmpty())
        .filter(other -> RetentionStatus.ended(other.journal().entries()).isEmpty())
        .filter(other -> request.reads(other.row().id(), ReviewType.OF_CASE))
        .isPresent();
  }
}
