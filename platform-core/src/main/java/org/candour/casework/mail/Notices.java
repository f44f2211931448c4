package org.candour.casework.mail;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.candour.casework.mail.NoticeView.Person;
import org.candour.casework.mail.NoticeView.Sending;
import org.candour.casework.request.Request;
import org.candour.casework.store.mail.OutboxRow;
import org.candour.casework.store.mail.OutboxRow.State;
import org.candour.engine.Engine;
import org.candour.engine.involved.Theirs;
import org.candour.engine.progress.Offer.Act;
import org.candour.engine.progress.ReviewStanding;
import org.candour.engine.progress.StepStanding;
import org.candour.journal.StepOf;
import org.candour.pathway.Owner;
import org.candour.pathway.Step;
import org.candour.tenancy.PersonId;

/**
 * Finds the notices that a case currently requires, with their email recipients and delivery
 * progress.
 */
public record Notices(Request request, Request.Opened opened) {
  /**
   * The final reason code on the outbox rows of a notice that was given or is no longer required.
   */
  public static final String SETTLED = "settled";

  /** Returns the key that identifies a notice in the outbox. */
  static String about(String review, String step) {
    return review + "/" + step;
  }

  /** Returns the step that a notice's outbox row refers to. */
  public static StepOf step(OutboxRow row) {
    int slash = row.about().indexOf('/');
    return new StepOf(row.about().substring(0, slash), row.about().substring(slash + 1));
  }

  /**
   * Returns the topic of the email: the policy's wording if it has one, otherwise the step name.
   */
  static String says(ReviewStanding review, Step step) {
    return review.type().mails(step.id()).notice().orElse(step.name());
  }

  /** Returns a partnership's notice rows that have not yet been settled. */
  public static List<OutboxRow> unsettled(Telling telling) {
    return telling.tx().outbox().ofKind(telling.p(), MailKind.NOTICE.code(), SETTLED);
  }

  /** Returns the notices that the caller is responsible for sending, in policy order. */
  public List<NoticeView> all() {
    Set<Theirs> theirs = Engine.theirs(opened.caseFile(), opened.assessment(), request.person());
    return opened.undeclared().isEmpty()
        ? opened.assessment().all().stream()
            .flatMap(review -> review.steps().stream().flatMap(step -> of(review, step).stream()))
            .filter(its -> theirs.contains(new Theirs(its.review(), its.step(), Act.DO)))
            .toList()
        : List.of();
  }

  /** Returns the notice for a step, or empty if the step is not a currently required notice. */
  public Optional<NoticeView> of(String review, String step) {
    return opened
        .assessment()
        .review(review)
        .flatMap(its -> its.step(step).flatMap(standing -> of(its, standing)));
  }

  private Optional<NoticeView> of(ReviewStanding review, StepStanding standing) {
    return standing.state() == StepStanding.State.OPEN
            && standing.step() instanceof Step.Obligation duty
            && !duty.tells().isEmpty()
            && !(duty.owner() instanceof Owner.ByAgency)
        ? Optional.of(of(review, duty))
        : Optional.empty();
  }

  private NoticeView of(ReviewStanding review, Step.Obligation duty) {
    ToBeTold whom =
        ToBeTold.of(
            Telling.of(request),
            opened.row().id(),
            opened.caseFile(),
            opened.assessment(),
            review,
            duty);
    Optional<Sending> sending = sending(about(review.review(), duty.id()));
    return new NoticeView(
        review.review(),
        duty.id(),
        duty.name(),
        says(review, duty),
        named(sending.isPresent() ? whom.byMail() : whom.to()),
        named(whom.without()),
        whom.others(),
        !duty.answers().isEmpty() || duty.asks().stream().anyMatch(ask -> ask.rule().isPresent()),
        sending,
        sending.isPresent() ? Optional.empty() : told(review, duty, whom));
  }

  private Optional<NoticeView.Told> told(
      ReviewStanding review, Step.Obligation duty, ToBeTold whom) {
    return ToBeTold.sent(opened.caseFile(), opened.assessment(), review, duty).stream()
        .reduce((first, last) -> last)
        .filter(last -> !whom.told().isEmpty())
        .map(last -> new NoticeView.Told(last.happened(), named(whom.told())));
  }

  private Optional<Sending> sending(String about) {
    List<OutboxRow> rows =
        unsettled(Telling.of(request)).stream()
            .filter(row -> row.subject().equals(opened.row().id()) && row.about().equals(about))
            .toList();
    return rows.stream()
        .map(OutboxRow::putAt)
        .min(Comparator.naturalOrder())
        .map(
            since ->
                new Sending(
                    since,
                    who(rows, row -> row.state() == State.WAITING),
                    who(rows, row -> row.state() == State.FAILED)));
  }

  private List<Person> who(List<OutboxRow> rows, Predicate<OutboxRow> which) {
    return named(rows.stream().filter(which).map(OutboxRow::person).toList());
  }

  private List<Person> named(Collection<PersonId> people) {
    return people.stream()
        .map(
            person ->
                new Person(
                    person, request.data().names().getOrDefault(person.value(), person.value())))
        .sorted(Comparator.comparing(Person::name))
        .toList();
  }
}
