package org.candour.application.meetings;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.application.common.disclosure.UncheckedEntries;
import org.candour.application.common.request.RequestContext;
import org.candour.domain.journal.JournalEntry;
import org.candour.engine.meetings.BusinessItem;

/**
 * Selects the items of a body's business that the caller may see. It leaves out those about a case
 * in which they have a conflict of interest, and the {@link UncheckedEntries}.
 */
public record VisibleItems(RequestContext request, String body) {

  /** An unchecked paper is left out by itself, so that attaching one hides no one else's item. */
  public List<BusinessItem> among(List<BusinessItem> items) {
    List<JournalEntry> withheld =
        items.stream().anyMatch(BusinessItem::isTouched)
            ? new UncheckedEntries(request, body).withheld()
            : List.of();
    Set<Long> sequences = withheld.stream().map(JournalEntry::sequence).collect(Collectors.toSet());
    Set<String> unchecked =
        withheld.stream()
            .flatMap(entry -> UncheckedEntries.itemWithTextOf(entry).stream())
            .collect(Collectors.toSet());
    return items.stream()
        .filter(item -> !unchecked.contains(item.id()))
        .filter(item -> item.caseId().filter(request::isExcluded).isEmpty())
        .map(item -> item.withoutPapers(sequences))
        .toList();
  }

  /** The same for items as they once were, which may have been reworded since. */
  public List<BusinessItem> amongEarlier(List<BusinessItem> items) {
    List<BusinessItem> visible = among(items);
    return visible.stream().anyMatch(BusinessItem::isTouched)
        ? visible.stream()
            .filter(new UncheckedEntries(request, body).formerlyGaveAddress().negate())
            .toList()
        : visible;
  }
}
