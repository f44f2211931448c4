package org.candour.application.mail;

import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.candour.application.mail.RenderedMail.Line;
import org.candour.application.store.Ids;
import org.candour.application.store.policy.DraftRepository;
import org.candour.application.store.policy.DraftRow.State;
import org.candour.domain.framework.Framework;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;

/** Notifies users that a policy version awaits their approval, was returned or needs checking. */
public record PolicyNotifier(MailEnqueuer telling) {
  /** The reason for the notification. */
  public enum News {
    /** The version awaits the recipient's approval. */
    APPROVE,
    /** The recipient's draft was returned for changes. */
    RETURNED,
    /** The version is based on a withdrawn version and still contains its changes. */
    KEEPS
  }

  /**
   * Notifies each person once.
   *
   * @param version the version to look at
   * @param occurrence a deduplication key that distinguishes reuses of a version number
   */
  public void enqueue(Collection<PersonId> people, News news, int version, String occurrence) {
    telling.enqueue(
        people,
        MailKind.POLICY,
        Ids.ofPartnership(telling.p()),
        news.name().toLowerCase(Locale.ROOT) + "/" + version,
        occurrence);
  }

  /** Renders the line. Empty if the version is no longer pending or has already taken effect. */
  Optional<Line> line(String about) {
    String[] parts = about.split("/", 2);
    int version = Integer.parseInt(parts[1]);
    return switch (News.valueOf(parts[0].toUpperCase(Locale.ROOT))) {
      case APPROVE ->
          awaitsApproval(version)
              ? Optional.of(line(version, "It waits for your approval."))
              : Optional.empty();
      case RETURNED ->
          hasDraftIn(State.OPEN)
              ? Optional.of(
                  new Line(
                      "Your change of the policy",
                      "It was returned to be changed.",
                      List.of("policy", "draft")))
              : Optional.empty();
      case KEEPS ->
          futureVersion(version)
              .map(
                  framework ->
                      line(
                          version,
                          "It takes effect on "
                              + LondonTime.format(framework.inForceFrom())
                              + ". A version from which it was made was withdrawn, and it has those"
                              + " changes too."));
    };
  }

  private static Line line(int version, String more) {
    return new Line(
        "Version " + version + " of the policy",
        more,
        List.of("policy", "proposals", Integer.toString(version)));
  }

  private boolean awaitsApproval(int version) {
    return hasDraftIn(State.SENT) && telling.data().history().newest() + 1 == version;
  }

  private boolean hasDraftIn(State state) {
    return telling.tx().repository(DraftRepository.class).all(telling.p()).stream()
        .anyMatch(draftRow -> draftRow.state() == state);
  }

  private Optional<Framework> futureVersion(int version) {
    LocalDate today = LondonTime.dayOf(telling.now());
    return telling.data().history().versions().stream()
        .filter(
            framework -> framework.version() == version && framework.inForceFrom().isAfter(today))
        .findFirst();
  }
}
