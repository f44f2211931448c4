package org.candour.application.messaging.mail;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.EventTime;

/**
 * A notice step of the policy, prepared for sending by email.
 *
 * @param name the step name
 * @param message what the email says
 * @param to the email recipients
 * @param withoutAccess those of them who cannot open the case
 * @param without the intended recipients who have no work email address
 * @param byHand descriptions of the other recipients, who must be notified manually
 * @param goesOutside whether the policy names a recipient that the service can never email
 * @param needsAnswers whether recording the step requires answers, so that an email cannot complete
 *     it
 * @param sending the delivery progress, while sending is under way
 * @param alreadyNotified the earlier recipients, if others remain to be notified
 */
public record NoticeView(
    String review,
    String step,
    String name,
    String message,
    List<Person> to,
    List<Person> withoutAccess,
    List<Person> without,
    List<String> byHand,
    boolean goesOutside,
    boolean needsAnswers,
    Optional<Sending> sending,
    Optional<Notified> alreadyNotified) {
  public NoticeView {
    to = List.copyOf(to);
    withoutAccess = List.copyOf(withoutAccess);
    without = List.copyOf(without);
    byHand = List.copyOf(byHand);
  }

  /** A person with their display name. */
  public record Person(PersonId person, String name) {}

  /**
   * A notice that has been sent but does not yet count as given.
   *
   * @param waits the recipients whose email is still queued
   * @param failed the recipients whose email failed and will not be retried automatically
   */
  public record Sending(Instant since, List<Person> waits, List<Person> failed) {
    public Sending {
      waits = List.copyOf(waits);
      failed = List.copyOf(failed);
    }
  }

  /**
   * The recipients already notified by email.
   *
   * @param last when the notice was most recently sent
   */
  public record Notified(EventTime last, List<Person> people) {
    public Notified {
      people = List.copyOf(people);
    }
  }

  public boolean canBeSent() {
    return !to.isEmpty() && !needsAnswers && sending.isEmpty();
  }

  /** Returns the names of the recipients who must be notified other than by email. */
  public List<String> manualRecipients() {
    return Stream.concat(without.stream().map(Person::name), byHand.stream()).toList();
  }

  NoticeView withoutEmail() {
    return new NoticeView(
        review,
        step,
        name,
        message,
        List.of(),
        List.of(),
        without,
        byHand,
        goesOutside,
        needsAnswers,
        sending,
        alreadyNotified);
  }
}
