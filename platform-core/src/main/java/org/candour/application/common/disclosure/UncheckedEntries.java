package org.candour.application.common.disclosure;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.disclosure.DisclosureRepository;
import org.candour.domain.journal.BusinessEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.engine.meetings.BusinessItem;
import org.candour.engine.validation.Journal;

/**
 * The entries of a body's journal that are kept from the caller until the business unit has checked
 * them. Their author still sees them, and so cannot use them to try names.
 */
public record UncheckedEntries(RequestContext request, String body) {

  /** Returns those that match a detail that the caller cannot read in its own case or referral. */
  public List<JournalEntry> withheld() {
    List<DisclosureRepository.Task> tasks =
        request.repository(DisclosureRepository.class).tasks(request.partnership()).stream()
            .filter(task -> task.body().equals(body) && task.person().isEmpty())
            .toList();
    if (tasks.isEmpty()) {
      return List.of();
    }
    SharedTexts texts =
        new SharedTexts(request, Optional.empty(), request.data().bodyJournal(body).entries());
    DisclosureCheck check = new DisclosureCheck(request);
    return texts.current().stream()
        .filter(entry -> !isOwn(entry))
        .filter(
            entry ->
                tasks.stream()
                    .filter(task -> task.sequence() == entry.sequence())
                    .anyMatch(
                        task ->
                            entry.event().attachedFile().isPresent()
                                ? MatchedRecord.open(request, task.caseId()).isEmpty()
                                : hasClosedMatch(texts, check, entry)))
        .toList();
  }

  /**
   * Whether a pack or sent minutes would show an item in a former wording that gives a hidden
   * address. Rewording ends the item's task, but does not change those papers.
   */
  public Predicate<BusinessItem> formerlyGaveAddress() {
    Journal journal = request.data().bodyJournal(body).entries();
    List<JournalEntry> replaced = ItemWordings.replacedIn(journal);
    SharedTexts texts = new SharedTexts(request, Optional.empty(), journal);
    DisclosureCheck check = new DisclosureCheck(request);
    return item ->
        replaced.stream()
            .filter(entry -> ItemWordings.isWordingOf(item, entry) && !isOwn(entry))
            .flatMap(entry -> texts.in(entry).stream())
            .anyMatch(passage -> check.search(passage.text(), passage.scope()).closedPlace());
  }

  /** Returns the item of business that an entry's text is part of. Empty for one of its papers. */
  public static Optional<String> itemWithTextOf(JournalEntry entry) {
    return BusinessEvent.itemOf(entry.event())
        .filter(item -> entry.event().attachedFile().isEmpty());
  }

  private boolean isOwn(JournalEntry entry) {
    return entry.metadata().by().person().equals(request.person());
  }

  /** The text is searched again, because a task outlasts an erasure until the list is next read. */
  private static boolean hasClosedMatch(
      SharedTexts texts, DisclosureCheck check, JournalEntry entry) {
    return texts.in(entry).stream()
        .anyMatch(
            passage -> {
              DisclosureCheck.Matches matches = check.search(passage.text(), passage.scope());
              return matches.closedPlace()
                  || matches.closed().values().stream()
                      .anyMatch(hits -> !texts.unconfirmed(passage, hits).isEmpty());
            });
  }
}
