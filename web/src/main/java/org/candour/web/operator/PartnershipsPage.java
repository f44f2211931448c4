package org.candour.web.operator;

import java.time.Instant;
import java.util.List;
import org.candour.operating.OpenPartnership;
import org.candour.time.Civil;

/** View model of the installation's partnerships. It shows none of their casework. */
public record PartnershipsPage(List<Row> rows) {
  /**
   * One partnership.
   *
   * @param administrator text saying whether its first user has accepted the invitation
   * @param anew whether its invitation link can be reissued
   */
  public record Row(
      String id, String name, String opened, String closed, String administrator, boolean anew) {}

  static PartnershipsPage of(List<OpenPartnership> all, Instant now) {
    return new PartnershipsPage(all.stream().map(one -> row(one, now)).toList());
  }

  private static Row row(OpenPartnership one, Instant now) {
    return new Row(
        one.id().value(),
        one.name(),
        day(one.opened()),
        one.closed().map(PartnershipsPage::day).orElse(""),
        one.link().map(link -> administrator(link, now)).orElse("Named by the settings"),
        one.closed().isEmpty() && one.link().filter(l -> l.taken().isEmpty()).isPresent());
  }

  private static String administrator(OpenPartnership.Link link, Instant now) {
    return link.taken()
        .map(taken -> "Came in on " + day(taken))
        .orElseGet(
            () ->
                now.isBefore(link.until())
                    ? "Has not come in yet. The link ends on " + day(link.until())
                    : "Has not come in, and the link has ended");
  }

  static String day(Instant at) {
    return Civil.words(Civil.dayOf(at));
  }
}
