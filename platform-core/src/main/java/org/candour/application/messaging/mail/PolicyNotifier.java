package org.candour.application.messaging.mail;

import java.time.LocalDate;
import java.util.Collection;
import java.util.Locale;
import java.util.Optional;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.policy.DraftRepository;
import org.candour.application.common.store.policy.DraftRow.State;
import org.candour.domain.framework.Framework;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;

/** Notifies users that a policy version awaits their approval, was returned or needs checking. */
public record PolicyNotifier(MailEnqueuer context) {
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
    context.enqueue(
        people,
        MailKind.POLICY,
        Ids.ofPartnership(context.partnership()),
        news.name().toLowerCase(Locale.ROOT) + "/" + version,
        occurrence);
  }

  /** Words the email. Empty if the version is no longer pending or has already taken effect. */
  Optional<MailItem> render(String about) {
    String[] parts = about.split("/", 2);
    int version = Integer.parseInt(parts[1]);
    MailItem.Link changes = MailItem.Link.to("Review the changes", "policy", "proposals", parts[1]);
    return switch (News.valueOf(parts[0].toUpperCase(Locale.ROOT))) {
      case APPROVE ->
          awaitsApproval(version)
              ? Optional.of(
                  MailItem.of(
                      MailKind.POLICY,
                      "Action needed: Approve version " + version + " of the policy",
                      "Version "
                          + version
                          + " of the policy needs your approval. Please approve it, or return it for changes.",
                      changes))
              : Optional.empty();
      case RETURNED ->
          hasDraftIn(State.OPEN)
              ? Optional.of(
                  MailItem.of(
                      MailKind.POLICY,
                      "Action needed: Revise your policy draft",
                      "Your policy draft has been returned for changes.",
                      MailItem.Link.to("Read the comments and revise it", "policy", "draft")))
              : Optional.empty();
      case KEEPS ->
          futureVersion(version)
              .map(
                  framework ->
                      MailItem.of(
                          MailKind.POLICY,
                          "Action needed before "
                              + MailDates.brief(framework.inForceFrom())
                              + ": Check version "
                              + version
                              + " of the policy",
                          "Version "
                              + version
                              + " takes effect on "
                              + LondonTime.format(framework.inForceFrom())
                              + ". It includes changes from an earlier version that has been withdrawn. Please check that you still want them.",
                          changes));
    };
  }

  private boolean awaitsApproval(int version) {
    return hasDraftIn(State.SENT) && context.data().history().newest() + 1 == version;
  }

  private boolean hasDraftIn(State state) {
    return context.repository(DraftRepository.class).all(context.partnership()).stream()
        .anyMatch(draftRow -> draftRow.state() == state);
  }

  private Optional<Framework> futureVersion(int version) {
    LocalDate today = context.today();
    return context.data().history().versions().stream()
        .filter(
            framework -> framework.version() == version && framework.inForceFrom().isAfter(today))
        .findFirst();
  }
}
