package org.candour.application.common.store.disclosure;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.store.CaseRow;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.proof.ByteString;

/** What the disclosure check searches, and what it leaves for people to do. It holds no text. */
public interface DisclosureRepository {
  /**
   * An entry that someone has to check.
   *
   * @param subject the id of its journal
   * @param caseId the case, or the unaccepted referral, that its text matches; empty for a public
   *     meeting
   * @param body the body, if the journal is a body's
   * @param person who confirms the public meeting; empty for the business unit
   */
  record Task(String subject, long sequence, String caseId, String body, String person) {}

  /** Returns every case and matter, without checking access. */
  List<CaseRow> everyRecord(PartnershipId partnership);

  /** Returns the cases with a mark of {@code CaseAccessProjection}, without checking access. */
  default List<CaseRow> marked(PartnershipId partnership, String mark) {
    return withAnyMark(partnership, List.of(mark));
  }

  /** Returns each case that has any of one or more marks, once. */
  List<CaseRow> withAnyMark(PartnershipId partnership, List<String> marks);

  /** Returns the cases and matters that have changed since {@link #markProtected}, if ever. */
  List<CaseRow> possiblyUnprotected(PartnershipId partnership);

  /** Notes that a case's journal records all of its protections, as of this row's tag. */
  void markProtected(PartnershipId partnership, CaseRow row);

  /** Adds a task, unless it exists. */
  void add(PartnershipId partnership, Task task);

  void remove(PartnershipId partnership, Task task);

  List<Task> tasks(PartnershipId partnership);

  /** Returns the tasks that are no one person's, with what a list needs to know of each. */
  List<ListedTask> sharedTasks(PartnershipId partnership);

  /**
   * A task in a list.
   *
   * @param recorded when its entry was recorded
   * @param matchesReferral whether it names a public referral, and not a case
   */
  record ListedTask(Task task, Optional<Instant> recorded, boolean matchesReferral) {}

  /** Returns a hash of the answers of each waiting or declined referral, by its reference. */
  Map<String, ByteString> referralTags(PartnershipId partnership);
}
