package org.candour.application.common.store;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.tenancy.PartnershipId;

/** Stores partnerships and their framework and calendar versions. */
public interface PartnershipRepository {
  void open(PartnershipId partnership, String name, Instant at);

  Optional<StoredPartnership> find(PartnershipId partnership);

  /** Lists every open partnership, by id. This is the one list that spans tenants. */
  List<StoredPartnership> all();

  /** Stores a framework version. Published versions are immutable, so a duplicate is rejected. */
  void publish(PartnershipId partnership, StoredFramework framework);

  /** Returns all framework versions, oldest first. */
  List<StoredFramework> frameworks(PartnershipId partnership);

  /** Marks a version as withdrawn before it comes into force. It remains stored. */
  void withdraw(PartnershipId partnership, int framework, Instant at);

  /** Returns the numbers of the withdrawn versions. */
  Set<Integer> withdrawn(PartnershipId partnership);

  /**
   * Returns when agency-wide access to cases ended. Empty if the partnership never had it, which
   * applies to all newer partnerships.
   */
  Optional<Instant> agencyWideAccessUntil(PartnershipId partnership);

  /**
   * Returns the partnership's current version numbers; cached data read at the same numbers is
   * still valid. Empty if no framework has been published.
   */
  Optional<Newest> newest(PartnershipId partnership);

  /**
   * The latest version number of each kind of partnership data, or 0 for none.
   *
   * @param people the last sequence number in the partnership's own journal, which determines its
   *     people and appointments
   * @param closing how many times the partnership has been closed or reopened
   */
  record Newest(int framework, int calendar, long people, int closing) {
    /** Returns whether the partnership is closed, and so accepts no writes. */
    public boolean closed() {
      return closing % 2 == 1;
    }
  }

  void saveCalendar(PartnershipId partnership, StoredCalendar calendar);

  /** Returns all calendar versions, oldest first. */
  List<StoredCalendar> calendars(PartnershipId partnership);
}
