package org.candour.web.people.admin;

import java.time.Instant;
import java.util.List;
import org.candour.application.people.admin.TenantSummary;
import org.candour.domain.time.LondonTime;

/** View model of the installation's partnerships. It shows none of their casework. */
public record PartnershipsPage(List<Row> rows) {
  /**
   * One partnership.
   *
   * @param administrator text saying whether its first user has accepted the invitation
   * @param canReissueLink whether its invitation link can be reissued
   */
  public record Row(
      String id,
      String name,
      String opened,
      String closed,
      String administrator,
      boolean canReissueLink) {}

  static PartnershipsPage of(List<TenantSummary> all, Instant now) {
    return new PartnershipsPage(
        all.stream().map(tenantSummary -> row(tenantSummary, now)).toList());
  }

  private static Row row(TenantSummary tenantSummary, Instant now) {
    return new Row(
        tenantSummary.id().value(),
        tenantSummary.name(),
        day(tenantSummary.opened()),
        tenantSummary.closed().map(PartnershipsPage::day).orElse(""),
        tenantSummary
            .link()
            .map(link -> administrator(link, now))
            .orElse("Set in the service configuration"),
        tenantSummary.closed().isEmpty()
            && tenantSummary.link().filter(l -> l.taken().isEmpty()).isPresent());
  }

  private static String administrator(TenantSummary.Link link, Instant now) {
    return link.taken()
        .map(taken -> "Accepted on " + day(taken))
        .orElseGet(
            () ->
                now.isBefore(link.until())
                    ? "Invited. The link expires on " + day(link.until())
                    : "Invitation expired");
  }

  static String day(Instant at) {
    return LondonTime.format(LondonTime.dayOf(at));
  }
}
