package org.candour.application.work.worklist;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.StoredNames;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.StoredEntry;
import org.candour.domain.journal.FurtherReferralEvent;
import org.candour.engine.validation.Journal;

/** Finds a further referral by the reference that its referrer was given. */
record ReferralSearch(String reference) {
  private static final Pattern RECEIPT = Pattern.compile("R-[A-Z0-9]{4}-[A-Z0-9]{4}");

  /** Returns the search, if the text has the form of the reference on a receipt. */
  static Optional<ReferralSearch> ofReceipt(String typed) {
    return Optional.of(typed.strip().toUpperCase(Locale.ROOT))
        .filter(RECEIPT.asMatchPredicate())
        .map(ReferralSearch::new);
  }

  /** Returns the ids of the cases that may match, without checking who may read them. */
  List<String> candidates(RequestContext request) {
    return request
        .tx()
        .journals()
        .ofKinds(
            request.partnership(),
            List.of(),
            Set.of(StoredNames.of(FurtherReferralEvent.ReferralAdded.class)))
        .stream()
        .filter(entry -> entry.content().utf8().contains(reference))
        .map(StoredEntry::subject)
        .toList();
  }

  /** Returns the entry that added it, if the reader sees it and it has not been withdrawn. */
  Optional<ListRows.Found> in(CaseView view) {
    return Journal.of(view.history())
        .activeEntries(FurtherReferralEvent.ReferralAdded.class)
        .filter(known -> ((FurtherReferralEvent) known.event()).referral().equals(reference))
        .findFirst()
        .map(known -> ListRows.Found.in(known.sequence(), view.formatter().title(known.entry())));
  }
}
