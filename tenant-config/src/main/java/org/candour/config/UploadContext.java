package org.candour.config;

import java.time.LocalDate;
import java.util.Optional;
import org.candour.domain.tenancy.PartnershipId;

/**
 * The context in which a framework document is validated.
 *
 * @param partnership the partnership it was submitted for; if empty, any is accepted
 * @param today the current date (Europe/London); if empty, date-dependent checks are skipped
 */
public record UploadContext(Optional<PartnershipId> partnership, Optional<LocalDate> today) {

  /** Returns a context with no partnership or date. */
  public static UploadContext unknown() {
    return new UploadContext(Optional.empty(), Optional.empty());
  }

  /** Returns a context with a date, for any partnership. */
  public static UploadContext on(LocalDate today) {
    return new UploadContext(Optional.empty(), Optional.of(today));
  }

  public static UploadContext to(PartnershipId partnership, LocalDate today) {
    return new UploadContext(Optional.of(partnership), Optional.of(today));
  }
}
