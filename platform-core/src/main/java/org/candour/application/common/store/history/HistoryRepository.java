package org.candour.application.common.store.history;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.domain.tenancy.PartnershipId;

/**
 * Stores past reviews. It does not check access. An item that is {@linkplain
 * PastReview#isWordedInCase worded in its case} is stored without text.
 */
public interface HistoryRepository {
  /** Adds or replaces reviews, each with all its items. */
  void save(PartnershipId partnership, List<PastReview> reviews);

  /** Returns every review, latest received first. */
  List<PastReview> all(PartnershipId partnership);

  /** Returns the reference of every review. */
  List<String> references(PartnershipId partnership);

  /** Like {@link #all}, but without titles, wording, notes or sources, for counting. */
  List<PastReview> withoutText(PartnershipId partnership);

  /** Like {@link #withoutText}, but leaves out reviews whose work had all ended before a day. */
  List<PastReview> activeSince(PartnershipId partnership, LocalDate day);

  Optional<PastReview> find(PartnershipId partnership, String id);

  List<PastReview> byIds(PartnershipId partnership, List<String> ids);

  /** Returns what was imported for a live case. */
  Optional<PastReview> ofCase(PartnershipId partnership, String caseId);

  /** Deletes reviews with their items. */
  void delete(PartnershipId partnership, List<String> ids);

  /** Like {@link #activeSince}, without the reviews' items. */
  List<PastReview> activeWithoutItems(PartnershipId partnership, LocalDate day);

  /**
   * Returns the reviews that have an open action, without text and with only those actions.
   *
   * @param dueBefore leaves out the actions that were not due before this day
   */
  List<PastReview> withOpenActions(PartnershipId partnership, Optional<LocalDate> dueBefore);

  /**
   * Like {@link #withOpenActions}, for the actions that are overdue on a day, and any dropped ones
   * if asked. Unfinished reviews are included even if they have none.
   */
  List<PastReview> withLateActions(PartnershipId partnership, LocalDate day, boolean withDropped);

  /** Notes the last day that can count each review, where an earlier release left it unknown. */
  void markPeriods(PartnershipId partnership);
}
