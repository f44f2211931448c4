package org.candour.engine.cases;

import java.util.Optional;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.TextInput;
import org.candour.domain.journal.QuestionEvent;
import org.candour.domain.journal.QuestionEvent.QuestionAsked;
import org.candour.domain.journal.QuestionEvent.QuestionChased;
import org.candour.domain.journal.QuestionEvent.QuestionReplied;
import org.candour.domain.journal.QuestionEvent.QuestionWithdrawn;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.AgencyQuestion;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.engine.assessment.QuestionAskers;
import org.candour.engine.validation.NarrativeCheck;
import org.candour.engine.validation.ValidationResult;

/** Validates asking an agency a question, and replying to, chasing, changing or withdrawing one. */
record QuestionValidator(CaseContext context, ValidationResult result) {
  private static final Reason PAST_DATE =
      Reason.input("dueOn", "Enter today’s date or a later one.");

  void validate(QuestionEvent event) {
    if (event instanceof QuestionAsked asked) {
      validateQuestion(asked);
    } else if (event instanceof QuestionReplied replied) {
      validateReply(replied);
    } else if (event instanceof QuestionChased chased && requireAsker()) {
      requireAwaited(event, chased.question())
          .filter(question -> !question.status().isOwed())
          .ifPresent(question -> result.addViolation(AgencyQuestion.ENDED));
    } else if (event instanceof QuestionWithdrawn withdrawn && requireAsker()) {
      requireAwaited(event, withdrawn.question());
    } else if (event instanceof QuestionEvent.QuestionRedated change && requireAsker()) {
      requireAwaited(event, change.question())
          .ifPresent(question -> validateDate(change, question));
    }
  }

  private void validateDate(QuestionEvent.QuestionRedated change, AgencyQuestion question) {
    if (!question.status().isOwed()) {
      result.addViolation(AgencyQuestion.ENDED);
    } else if (change.dueOn().isBefore(context.authority().day())) {
      result.addViolation(PAST_DATE);
    } else if (change.dueOn().equals(question.dueOn())) {
      result.addViolation(
          Reason.input("dueOn", "The reply is already due on that date. Enter a different one."));
    }
  }

  /** The entry that causes any other question has had its own author checked. */
  private void validateQuestion(QuestionAsked asked) {
    boolean search = asked.cause() == QuestionEvent.Cause.SEARCH;
    boolean byPerson = search || asked.cause() == QuestionEvent.Cause.PERSON;
    if (byPerson && !requireAsker()) {
      return;
    }
    if (AgencyQuestion.hasEnded(context.assessment())) {
      result.addViolation(AgencyQuestion.ENDED);
    } else if (AgencyReturn.find(context.assessment(), asked.review(), asked.step(), asked.agency())
        .filter(AgencyReturn::takesQuestions)
        .filter(found -> !search || found.status().isAnswered())
        .isEmpty()) {
      result.addViolation(
          Reason.input(
              "agencies",
              search
                  ? "Select only agencies that have sent a return."
                  : "Select only agencies that have been asked for a return."));
    }
    if (asked.dueOn().isBefore(context.authority().day())) {
      result.addViolation(PAST_DATE);
    }
    result.addViolation(
        asked.cause().isSearch()
            ? NarrativeCheck.optional(asked.answers(), QuestionAsked.TEXT)
            : NarrativeCheck.required(asked.answers(), QuestionAsked.TEXT, "Enter your question."));
  }

  private void validateReply(QuestionReplied replied) {
    if (!context.isBusinessUnit() && !context.worksFor(replied.agency())) {
      result.addViolation(
          Reason.authority("Only the agency or the business unit can reply to this question."));
      return;
    }
    requireAwaited(replied, replied.question())
        .ifPresent(question -> validateContent(replied, question));
    String givenBy = replied.textOf(QuestionReplied.GIVEN_BY);
    if (givenBy.isBlank() == context.isBusinessUnit()) {
      result.addViolation(
          Reason.input(
              QuestionReplied.GIVEN_BY,
              givenBy.isBlank()
                  ? "Enter who gave the reply."
                  : "Only the business unit says who gave a reply."));
    } else if (TextInput.length(givenBy) > FieldKind.LONGEST_TEXT) {
      result.addViolation(
          Reason.input(
              QuestionReplied.GIVEN_BY,
              "Enter " + FieldKind.LONGEST_TEXT + " characters or fewer."));
    }
  }

  private void validateContent(QuestionReplied replied, AgencyQuestion question) {
    String key = question.replyKey();
    Optional<Boolean> holds = replied.holdsInformation();
    if (!question.asksWhetherHeld(context.assessment())) {
      result.addViolation(NarrativeCheck.required(replied.answers(), key, "Enter the reply."));
    } else if (holds.isEmpty()) {
      result.addViolation(
          Reason.input(
              QuestionReplied.HOLDS_INFORMATION,
              "Select yes if the agency holds any information."));
    } else if (holds.get() && replied.files().isEmpty()) {
      result.addViolation(
          NarrativeCheck.required(
              replied.answers(), key, "Enter the information, or attach a file."));
    } else {
      result.addViolation(NarrativeCheck.optional(replied.answers(), key));
    }
  }

  private boolean requireAsker() {
    boolean allowed =
        QuestionAskers.include(
            context.proposal().by().person(), context.caseFile(), context.assessment());
    if (!allowed) {
      result.addViolation(QuestionAskers.ONLY);
    }
    return allowed;
  }

  private Optional<AgencyQuestion> requireAwaited(QuestionEvent event, long id) {
    Optional<AgencyQuestion> found =
        AgencyQuestion.find(context.caseFile().journal(), context.assessment(), id)
            .filter(question -> question.isAbout(event.returnKey(), event.agency()));
    if (found.isEmpty()) {
      result.addViolation(Reason.integrity("question", "That question could not be found."));
    } else if (found.get().reply().isPresent()) {
      result.addViolation(Reason.integrity("question", "This question already has a reply."));
    } else if (!found.get().awaitsReply()) {
      result.addViolation(
          Reason.integrity("question", "This question has been withdrawn, so it needs no reply."));
    }
    return found.filter(AgencyQuestion::awaitsReply);
  }
}
