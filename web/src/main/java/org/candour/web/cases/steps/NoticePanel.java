package org.candour.web.cases.steps;

import java.util.List;
import java.util.stream.Stream;
import org.candour.application.messaging.mail.NoticeView;
import org.candour.application.messaging.mail.NoticeView.Person;
import org.candour.domain.rule.Sentence;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.web.common.Link;

/**
 * The panel on a step's page for a notice that can be emailed.
 *
 * @param action the URL that sends it; empty if it cannot be sent now
 * @param sentences its delivery status, or a description of the email
 * @param to the recipients
 * @param others the parties that must be notified by other means
 * @param failures a link to the failed deliveries; its URL is empty if there are none
 * @param onItsWay whether its emails will complete the step, so that there is nothing to record
 * @param canRecordOthers whether sending it can also record that the other parties have been told
 */
public record NoticePanel(
    String action,
    List<String> sentences,
    List<String> to,
    List<String> others,
    Link failures,
    boolean onItsWay,
    boolean canRecordOthers) {
  private static final Link NO_LINK = Link.to("", "");

  /** Returns the empty panel, for a step without a notice. */
  static NoticePanel none() {
    return new NoticePanel("", List.of(), List.of(), List.of(), NO_LINK, false, false);
  }

  static NoticePanel of(NoticeView notice, String action, String mail) {
    if (notice.sending().isPresent()) {
      NoticeView.Sending sending = notice.sending().get();
      return new NoticePanel(
          "",
          List.of(describeDelivery(sending)),
          List.of(),
          notice.manualRecipients(),
          sending.failed().isEmpty()
              ? NO_LINK
              : Link.to("Check the emails that were not sent", mail),
          sending.failed().isEmpty() && notice.manualRecipients().isEmpty(),
          false);
    }
    List<String> before =
        notice.alreadyNotified().map(NoticePanel::describeEarlierMail).stream().toList();
    if (notice.canBeSent()) {
      String message =
          describeEmail(notice) + " It contains no personal details. It will be sent to:";
      return new NoticePanel(
          action,
          Stream.concat(before.stream(), Stream.of(message)).toList(),
          names(notice.to()),
          notice.manualRecipients(),
          NO_LINK,
          false,
          notice.goesOutside() && !notice.needsAnswers());
    }
    return new NoticePanel(
        "",
        before.isEmpty() || !notice.manualRecipients().isEmpty()
            ? before
            : List.of(before.get(0) + " Everyone has now been notified. Record it below."),
        List.of(),
        notice.manualRecipients(),
        NO_LINK,
        false,
        false);
  }

  static String describeEmail(NoticeView notice) {
    List<PersonId> to = notice.to().stream().map(Person::person).toList();
    return "The email says “"
        + notice.message()
        + (to.equals(List.of(PersonId.REFERRER))
            ? "”"
            : "” It comes with the case reference and a link.")
        + describeAccess(notice)
        + (to.contains(PersonId.REFERRER)
            ? " The referrer’s address has not been checked, so their email gives the date of the referral, with its own reference if it has one, and does not identify the case."
            : "");
  }

  public String othersInWords() {
    return "We cannot email " + Sentence.and(others) + ". If you tell them later, record it then.";
  }

  private static String describeAccess(NoticeView notice) {
    return notice.withoutAccess().isEmpty()
        ? ""
        : " "
            + Sentence.and(names(notice.withoutAccess()))
            + " cannot open this case, and will be told who to ask. To let them read it,"
            + " first add them under “Who can see this case”.";
  }

  private static String describeEarlierMail(NoticeView.Notified notified) {
    return "It was sent to "
        + Sentence.and(names(notified.people()))
        + " by email, most recently on "
        + notified.last().displayText()
        + ".";
  }

  private static String describeDelivery(NoticeView.Sending sending) {
    String sent = "This notice was sent on " + LondonTime.format(sending.since()) + ". ";
    if (!sending.failed().isEmpty()) {
      return sent + "It did not reach " + Sentence.or(names(sending.failed())) + ".";
    }
    if (!sending.waits().isEmpty()) {
      return sent + "It is waiting to be sent to " + Sentence.and(names(sending.waits())) + ".";
    }
    return sent + "It has been sent to every recipient.";
  }

  private static List<String> names(List<Person> people) {
    return people.stream().map(Person::name).toList();
  }

  /** Whether the panel has any content. */
  public boolean shown() {
    return !sentences.isEmpty() || !others.isEmpty();
  }
}
