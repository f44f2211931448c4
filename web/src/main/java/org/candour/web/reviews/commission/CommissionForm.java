package org.candour.web.reviews.commission;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.CommissionCommand;
import org.candour.application.reviews.commission.CommissionView;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.journal.CommissionEvent;
import org.candour.domain.journal.CommissionEvent.CostKind;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.EventTime;
import org.candour.engine.commission.Candidate;
import org.candour.engine.commission.Commission;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.Urls;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question;
import org.candour.web.reviews.commission.CommissionInputs.Input;

/**
 * One of the forms of the reviewer tab: its questions, what was entered and the resulting command.
 *
 * @param entry the sequence number of the candidate or request, or the appointment, that it is
 *     about
 */
record CommissionForm(
    Kind kind, CaseView view, CommissionView.OfReview review, String entry, FormData data) {
  /** The forms. */
  enum Kind {
    CANDIDATE("Add a candidate", FlashMessage.CANDIDATE_RECORDED),
    APPOINT("Appoint the reviewer", FlashMessage.REVIEWER_APPOINTED),
    END("End the appointment", FlashMessage.REVIEWER_REMOVED),
    BUDGET("Set the budget", FlashMessage.COST_RECORDED),
    COST("Record a cost or credit", FlashMessage.COST_RECORDED),
    REQUEST("Send a written request", FlashMessage.REVIEWER_ASKED),
    REPLY("Reply to the request", FlashMessage.REVIEWER_REPLIED);

    private final String heading;
    private final FlashMessage done;

    Kind(String heading, FlashMessage done) {
      this.heading = heading;
      this.done = done;
    }

    String heading() {
      return heading;
    }

    FlashMessage done() {
      return done;
    }

    String code() {
      return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the form's URL. */
    String url(CaseView view, String review, String entry) {
      return ReviewerPage.url(view)
          + "?form="
          + code()
          + "&review="
          + Urls.encode(review)
          + (entry.isEmpty() ? "" : "&entry=" + Urls.encode(entry));
    }
  }

  /** Returns the form, or empty if there is no such form or it is not for this user. */
  static Optional<CommissionForm> of(
      CommissionView view, String form, String review, String entry, FormData data) {
    return Arrays.stream(Kind.values())
        .filter(kind -> kind.code().equals(form))
        .findFirst()
        .flatMap(
            kind ->
                view.review(review)
                    .map(found -> new CommissionForm(kind, view.caseView(), found, entry, data)))
        .filter(CommissionForm::isAvailable);
  }

  private boolean isAvailable() {
    return switch (kind) {
      case CANDIDATE, REQUEST -> review.commissions();
      case APPOINT -> review.commissions() && candidate().isPresent();
      case END -> view.caller().inBusinessUnit() && reviewer().isPresent();
      case BUDGET, COST -> view.caller().inBusinessUnit();
      case REPLY -> review.ownReview() && request().isPresent();
    };
  }

  private long sequence() {
    return entry.matches("[0-9]{1,9}") ? Long.parseLong(entry) : 0;
  }

  Optional<Candidate> candidate() {
    return review.commission().candidate(sequence());
  }

  private Optional<Commission.Request> request() {
    return review.commission().request(sequence());
  }

  private Optional<CommissionView.Reviewer> reviewer() {
    return review.reviewers().stream()
        .filter(reviewer -> reviewer.engagement().appointed().appointment().equals(entry))
        .findFirst();
  }

  /** Returns the paragraphs that introduce the form. */
  List<String> introduction() {
    return switch (kind) {
      case CANDIDATE ->
          List.of("A candidate is not contacted and has no access until they are appointed.");
      case APPOINT -> {
        Candidate candidate = candidate().orElseThrow();
        yield List.of(
            candidate.name()
                + " will be able to read this review, and no other, until the appointment or the review ends. We will invite them if they have no account.",
            "Their quote of "
                + candidate.quote().displayText()
                + " will be recorded as a commitment.");
      }
      case END ->
          List.of(
              reviewer().orElseThrow().name()
                  + " will lose access to this review straight away. Their work stays in the case for the next reviewer.",
              "If part of their fee will not be paid, record a credit for it afterwards.");
      case BUDGET -> List.of("This replaces any earlier budget for the review.");
      case COST -> List.of("This keeps a record only. No payment is made.");
      case REQUEST -> List.of("The request and its reply become part of the case record.");
      case REPLY -> List.of(request().orElseThrow().asked().text());
    };
  }

  /** Returns the criteria that the candidate being appointed does not meet. */
  List<String> unmetCriteria() {
    return candidate().filter(found -> kind == Kind.APPOINT).stream()
        .flatMap(
            found ->
                Candidate.criteria(review.step(), view.assessment().facts()).stream()
                    .filter(found::fails)
                    .map(
                        criterion ->
                            criterion.field().label()
                                + " "
                                + found.answer(criterion).map(Value::displayText).orElse("")))
        .toList();
  }

  private List<Input> inputs() {
    return new CommissionInputs(this).all();
  }

  private List<PathwayQuestion> policyQuestions() {
    return switch (kind) {
      case CANDIDATE -> Candidate.criteria(review.step(), view.assessment().facts());
      case APPOINT ->
          candidate().orElseThrow().remainingQuestions(review.step(), view.assessment().facts());
      default -> List.of();
    };
  }

  List<Question> questions(List<FieldError> errors) {
    return Stream.concat(
            inputs().stream()
                .map(
                    input -> {
                      Question question =
                          Question.of(
                              FormAnswers.ANSWER + input.field().id(),
                              input.field(),
                              Optional.empty(),
                              false,
                              data,
                              errors);
                      return input.required() ? question.asRequired() : question;
                    }),
            policyQuestions().stream().map(question -> Question.of(question, data, errors)))
        .toList();
  }

  private FormAnswers ownAnswers() {
    return FormAnswers.read(FormAnswers.ANSWER, inputs().stream().map(Input::field).toList(), data);
  }

  private FormAnswers policyAnswers() {
    return FormAnswers.read(
        FormAnswers.ANSWER, policyQuestions().stream().map(PathwayQuestion::field).toList(), data);
  }

  /** Validates the input before the command goes to the engine. */
  List<FieldError> validate() {
    FormAnswers own = ownAnswers();
    List<FieldError> errors = new ArrayList<>();
    for (Input input : inputs()) {
      String control = FormAnswers.ANSWER + input.field().id();
      Value value = own.values().get(input.field().id());
      own.errors().stream().filter(error -> error.control().equals(control)).forEach(errors::add);
      if (value instanceof Value.Partly || value instanceof Value.NotKnown) {
        errors.add(FieldError.input(control, "“" + input.field().label() + "” must be complete"));
      } else if (value == null
          && input.required()
          && FieldError.messageFor(control, errors).isEmpty()) {
        errors.add(FieldError.input(control, "“" + input.field().label() + "” needs an answer"));
      }
    }
    errors.addAll(policyAnswers().errors());
    errors.addAll(CommandOptionFields.validate(data));
    return errors;
  }

  /** Maps a refusal to the input that it concerns. */
  FieldError errorFor(Reason reason) {
    String field = reason.field().orElse("");
    boolean asked =
        questions(List.of()).stream()
            .anyMatch(question -> question.name().equals(FormAnswers.ANSWER + field));
    return FieldError.of(reason, asked ? FormAnswers.ANSWER + field : "");
  }

  /** Builds the command. Call it only when {@link #validate} finds nothing. */
  CommissionCommand command(boolean handOver) {
    Map<String, Value> values = ownAnswers().values();
    Function<String, Optional<String>> text =
        id -> Optional.ofNullable(values.get(id)).map(Value::displayText);
    long pence =
        values.get(CommissionInputs.AMOUNT) instanceof Value.Money money ? money.pence() : 0;
    String id = review.id();
    return switch (kind) {
      case CANDIDATE ->
          new CommissionCommand.RecordCandidate(
              id,
              text.apply(CommissionEvent.NAME).orElse(""),
              text.apply(CommissionEvent.ADDRESS),
              pence,
              text.apply(CommissionEvent.NOTES),
              text.apply(CommissionInputs.ANSWER),
              policyAnswers().values());
      case APPOINT ->
          new CommissionCommand.AppointReviewer(
              id,
              sequence(),
              text.apply(CommissionEvent.REASON),
              policyAnswers().values(),
              handOver);
      case END ->
          new CommissionCommand.RemoveReviewer(
              id, entry, text.apply(CommissionEvent.REASON).orElse(""));
      case BUDGET, COST ->
          new CommissionCommand.RecordCost(
              id,
              text.apply(CommissionInputs.KIND).map(CostKind::valueOf).orElse(CostKind.BUDGET),
              pence,
              text.apply(CommissionInputs.COMMITMENT)
                  .filter(place -> !place.equals(CommissionInputs.NO_COMMITMENT))
                  .map(Long::parseLong),
              text.apply(CommissionEvent.DESCRIPTION));
      case REQUEST ->
          new CommissionCommand.AskReviewer(
              id,
              text.apply(CommissionEvent.MESSAGE).orElse(""),
              Optional.ofNullable(values.get(CommissionInputs.BY))
                  .flatMap(Value::moment)
                  .map(EventTime::day));
      case REPLY ->
          new CommissionCommand.ReplyAsReviewer(
              id, sequence(), text.apply(CommissionEvent.MESSAGE).orElse(""));
    };
  }
}
