package org.candour.application.common.store.history;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.domain.tenancy.PartnershipId;

/** Stores past reviews. It does not check access. */
public interface HistoryRepository {
  /** Adds or replaces reviews, each with all its items. */
  void save(PartnershipId partnership, List<PastReview> reviews);

  /** Returns every review, latest received first. */
  List<PastReview> all(PartnershipId partnership);

  /** Like {@link #all}, but without titles, wording, notes or sources, for counting. */
  List<PastReview> withoutText(PartnershipId partnership);

  /** Like {@link #withoutText}, but leaves out reviews whose work had all ended before a day. */
  List<PastReview> activeSince(PartnershipId partnership, LocalDate day);

  Optional<PastReview> find(PartnershipId partnership, String id);

  /** Deletes reviews with their items. */
  void delete(PartnershipId partnership, List<String> ids);

  /** Like {@link #withoutText}, for those with an open action that was due before a day. */
  List<PastReview> withActionsDueBefore(PartnershipId partnership, LocalDate day);
}
