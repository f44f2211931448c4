package org.candour.application.messaging.mail;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.candour.application.common.request.RequestContext;
import org.candour.application.messaging.mail.NoticeView.Person;
import org.candour.application.messaging.mail.NoticeView.Sending;
import org.candour.application.messaging.mail.OutboxRow.State;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.AccessEngine;
import org.candour.engine.PeopleEngine;
import org.candour.engine.assessment.Offer.Act;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.participants.AssignedTask;
import org.candour.engine.validation.Authority;

/**
 * Finds the notices that a case currently requires, with their email recipients and delivery
 * progress.
 */
public record NoticeQueries(RequestContext request, RequestContext.OpenedCase opened) {
  /**
   * The final reason code on the outbox rows of a notice that was given or is no longer required.
   */
  public static final String SETTLED = "settled";

  /** Returns the key that identifies a notice in the outbox. */
  static String outboxKey(String review, String step) {
    return review + "/" + step;
  }

  /** Returns the step that a notice's outbox row refers to. */
  public static ReviewStepKey step(OutboxRow row) {
    String key = ReferrerNoticeNotifier.noticeKey(row);
    int slash = key.indexOf('/');
    return new ReviewStepKey(key.substring(0, slash), key.substring(slash + 1));
  }

  /**
   * Whether a notice's queued emails should still go. If it also has recipients outside the
   * service, recording the step says that those were told, and does not take the emails' place.
   */
  static boolean isStillToSend(StepStatus status) {
    return !status.isDone()
        || (status.state() == StepStatus.State.MET
            && status.step() instanceof Step.Obligation duty
            && goesOutside(duty));
  }

  private static boolean goesOutside(Step.Obligation duty) {
    return duty.recipients().stream().anyMatch(Owner.Outside.class::isInstance);
  }

  /** Returns a partnership's notice rows that have not yet been settled. */
  public static List<OutboxRow> unsettled(MailEnqueuer context) {
    return context
        .repository(OutboxRepository.class)
        .ofKind(context.partnership(), MailKind.NOTICE.code(), SETTLED);
  }

  /** Returns the notices that the caller is responsible for sending, in policy order. */
  public List<NoticeView> all() {
    Set<AssignedTask> assigned =
        PeopleEngine.assignedTasks(opened.caseFile(), opened.assessment(), request.person());
    return opened.undeclared().isEmpty()
        ? opened.assessment().all().stream()
            .flatMap(review -> review.steps().stream().flatMap(step -> of(review, step).stream()))
            .filter(
                noticeView ->
                    assigned.contains(
                        new AssignedTask(noticeView.review(), noticeView.step(), Act.DO)))
            .map(this::withoutEmailToOwnUnit)
            .toList()
        : List.of();
  }

  /** The business unit is not asked to email a notice that would reach only itself. */
  private NoticeView withoutEmailToOwnUnit(NoticeView notice) {
    Authority authority = request.authority();
    return request.caller().inBusinessUnit()
            && notice.canBeSent()
            && notice.to().stream().map(Person::person).allMatch(authority::isBusinessUnit)
        ? notice.withoutEmail()
        : notice;
  }

  /** Returns the notice for a step, or empty if the step is not a currently required notice. */
  public Optional<NoticeView> of(String review, String step) {
    return opened
        .assessment()
        .review(review)
        .flatMap(
            reviewStatus -> reviewStatus.step(step).flatMap(status -> of(reviewStatus, status)));
  }

  private Optional<NoticeView> of(ReviewStatus review, StepStatus status) {
    return status.state() == StepStatus.State.OPEN
            && status.step() instanceof Step.Obligation duty
            && !duty.recipients().isEmpty()
            && !(duty.owner() instanceof Owner.ByAgency)
        ? Optional.of(of(review, duty))
        : Optional.empty();
  }

  private NoticeView of(ReviewStatus review, Step.Obligation duty) {
    NoticeRecipients recipients =
        NoticeRecipients.of(
            MailEnqueuer.of(request),
            opened.row().id(),
            opened.caseFile(),
            opened.assessment(),
            review,
            duty);
    Optional<Sending> sending = sending(outboxKey(review.review(), duty.id()));
    return new NoticeView(
        review.review(),
        duty.id(),
        duty.name(),
        new NoticeMessage(review, duty).text(),
        named(sending.isPresent() ? recipients.byMail() : recipients.to()),
        named(recipients.to().stream().filter(this::lacksAccess).toList()),
        named(recipients.without()),
        recipients.others(),
        goesOutside(duty),
        !duty.answers().isEmpty()
            || duty.askedQuestions().stream().anyMatch(question -> question.rule().isPresent()),
        sending,
        sending.isPresent() ? Optional.empty() : alreadyNotified(review, duty, recipients));
  }

  private boolean lacksAccess(PersonId person) {
    return !person.equals(PersonId.REFERRER)
        && !AccessEngine.checkAccess(opened.caseFile(), opened.assessment(), person).open();
  }

  private Optional<NoticeView.Notified> alreadyNotified(
      ReviewStatus review, Step.Obligation duty, NoticeRecipients recipients) {
    return NoticeRecipients.sent(opened.caseFile(), opened.assessment(), review, duty).stream()
        .reduce((first, last) -> last)
        .filter(last -> !recipients.alreadyNotified().isEmpty())
        .map(last -> new NoticeView.Notified(last.happened(), named(recipients.alreadyNotified())));
  }

  private Optional<Sending> sending(String about) {
    List<OutboxRow> rows =
        unsettled(MailEnqueuer.of(request)).stream()
            .filter(
                row ->
                    row.subject().equals(opened.row().id())
                        && ReferrerNoticeNotifier.noticeKey(row).equals(about))
            .toList();
    return rows.stream()
        .map(OutboxRow::queuedAt)
        .min(Comparator.naturalOrder())
        .map(
            since ->
                new Sending(
                    since,
                    recipients(rows, row -> row.state() == State.WAITING),
                    recipients(rows, row -> row.state() == State.FAILED)));
  }

  private List<Person> recipients(List<OutboxRow> rows, Predicate<OutboxRow> condition) {
    return named(rows.stream().filter(condition).map(ReferrerNoticeNotifier::recipient).toList());
  }

  private List<Person> named(Collection<PersonId> people) {
    return people.stream()
        .map(person -> new Person(person, request.data().nameOf(person)))
        .sorted(Comparator.comparing(Person::name))
        .toList();
  }
}
