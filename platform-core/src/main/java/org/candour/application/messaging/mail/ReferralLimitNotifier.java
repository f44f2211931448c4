package org.candour.application.messaging.mail;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.store.Ids;

/**
 * Warns the business unit before a limit closes the public referral form, and when it does. Each
 * email is sent at once, and at most once a day.
 */
public record ReferralLimitNotifier(MailEnqueuer context) {
  private static final int WARNING_PERCENT = 75;

  /** What can close the form. */
  public enum Limit {
    WAITING(
        "referrals/limit/waiting",
        "Too many referrals are waiting. Accept or decline some to make room."),
    DRAFTS(
        "referrals/limit/drafts",
        "An unusual number of referrals have been started and not sent. Room is made once they have been unused for 2 hours. If this continues, tell whoever runs Candour for you.");

    private final String nearly;
    private final String reached;
    private final String explanation;

    Limit(String about, String explanation) {
      this.nearly = about + "/near";
      this.reached = about + "/reached";
      this.explanation = explanation;
    }
  }

  public void check(Limit limit, long used, long maximum) {
    if (used * 100 >= maximum * WARNING_PERCENT) {
      List<OutboxRow> rows =
          context.rows(
              context.authority().businessUnitMembers(),
              MailKind.YOURS,
              Ids.ofPartnership(context.partnership()),
              used >= maximum ? limit.reached : limit.nearly,
              context.today().toString());
      context.put(rows.stream().map(row -> row.unbatched(context.now())).toList());
    }
  }

  static boolean isAbout(String about) {
    return limit(about).isPresent();
  }

  private static Optional<Limit> limit(String about) {
    return Stream.of(Limit.values())
        .filter(limit -> about.equals(limit.nearly) || about.equals(limit.reached))
        .findFirst();
  }

  /** Empty if the recipient has left the business unit. */
  Optional<MailItem> render(OutboxRow row) {
    return limit(row.about())
        .filter(limit -> context.authority().isBusinessUnit(row.person()))
        .map(
            limit ->
                MailItem.of(
                    MailKind.YOURS,
                    row.about().equals(limit.reached)
                        ? "Action needed: The public referral form has closed"
                        : "Action needed: The public referral form may soon close",
                    limit.explanation,
                    MailItem.Link.to("See the referrals", "referrals")));
  }
}
