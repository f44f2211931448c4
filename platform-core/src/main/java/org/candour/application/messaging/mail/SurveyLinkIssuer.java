package org.candour.application.messaging.mail;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.common.crypto.Secret;
import org.candour.application.common.store.learning.SurveyRepository;
import org.candour.domain.framework.Framework;
import org.candour.domain.learning.SurveyAudience;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.learning.Course;
import org.candour.engine.learning.LearningJournal;

/**
 * Issues the links of a course survey. A link is generated when its email is rendered, so its
 * secret is never stored. Recipients are not users, so an outbox row belongs to the sender.
 */
public record SurveyLinkIssuer(MailEnqueuer context) {
  private static final String PREFIX = "survey/";
  private static final Duration VALID_FOR = Duration.ofDays(60);

  /** A new link. Its secret is available only here. */
  public record Issued(PartnershipId partnership, String address, Secret secret) {
    /** Returns the URL path, without the service's base URL. */
    public String path() {
      return "/survey/" + partnership.value() + "/" + secret.value();
    }
  }

  static boolean handles(OutboxRow row) {
    return MailKind.of(row.kind()) == MailKind.SURVEY;
  }

  /** Returns the addresses of those who have not replied, by recipient. */
  public Map<Long, String> outstanding(SurveyRepository.Survey survey, Course course) {
    Map<Long, String> recipients = new LinkedHashMap<>(course.recipients(survey.audience()));
    recipients
        .keySet()
        .removeAll(
            context.repository(SurveyRepository.class).replied(context.partnership(), survey));
    return recipients;
  }

  public Issued issue(SurveyRepository.Survey survey, long recipient, String address) {
    Secret secret = Secret.generate();
    context
        .repository(SurveyRepository.class)
        .addLink(
            context.partnership(),
            secret.hash(),
            new SurveyRepository.SurveyLink(survey, recipient, context.now().plus(VALID_FOR)));
    return new Issued(context.partnership(), address, secret);
  }

  /** Enqueues a separate email for each recipient. */
  public void enqueue(
      SurveyRepository.Survey survey, Set<Long> recipients, PersonId sender, long occurrence) {
    String about = PREFIX + survey.review() + "/" + survey.audience().name() + "/";
    context.put(
        recipients.stream()
            .map(
                recipient ->
                    context
                        .row(
                            sender,
                            MailKind.SURVEY,
                            survey.caseId(),
                            about + recipient,
                            Long.toString(occurrence))
                        .unbatched(context.now()))
            .toList());
  }

  /** Renders the email. Empty if the recipient has replied or been removed. */
  Optional<RenderedMail> render(OutboxRow row, Framework framework, MailSender sender) {
    String[] about = row.about().split("/", 4);
    SurveyRepository.Survey survey =
        new SurveyRepository.Survey(row.subject(), about[1], SurveyAudience.valueOf(about[2]));
    long recipient = Long.parseLong(about[3]);
    Course course =
        new LearningJournal(context.load(row.subject()).journal().entries())
            .course(survey.review());
    MailItem item =
        MailItem.of(
            MailKind.SURVEY,
            course.sendings(survey.audience()).size() > 1
                ? "Reminder: tell us what difference our training made"
                : "Tell us what difference our training made",
            (survey.audience() == SurveyAudience.MANAGERS ? "A member of your team" : "You")
                + " attended one of our courses. Please answer a few questions about what has changed since.",
            MailItem.Link.to(
                "Answer by "
                    + MailDates.full(LondonTime.dayOf(context.now().plus(VALID_FOR)).minusDays(1))),
            "You do not need to sign in. The link is for you alone and works once. Your name is not stored with your answers.");
    return Optional.ofNullable(outstanding(survey, course).get(recipient))
        .map(
            address ->
                new RenderedMail(
                    context.partnership(),
                    row.mail(),
                    row.person(),
                    "colleague",
                    address,
                    framework.name(),
                    sender,
                    List.of(item),
                    Stream.of(MailKind.SURVEY.policyText(framework))
                        .filter(text -> !text.isEmpty())
                        .toList(),
                    Optional.empty(),
                    Optional.of(issue(survey, recipient, address).path())));
  }
}
