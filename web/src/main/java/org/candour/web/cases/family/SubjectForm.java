package org.candour.web.cases.family;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.family.SubjectStorage;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.FamilyCommand;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.pathway.Step;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.family.SubjectFields;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.form.DateWarnings;
import org.candour.web.common.form.EditedAnswers;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.Question;

/** The form that makes a relative a subject, changes their facts, or undoes it. */
record SubjectForm(CaseView view, FamilyMember member, FormData submitted) {
  boolean isAdding() {
    return !view.family().isAnySubject(member);
  }

  boolean isWithdrawing() {
    return submitted.is("then", "withdraw");
  }

  private List<Field> asked() {
    return new SubjectFields(view.framework())
        .askedBy(view.assessment().reviews().stream().map(ReviewStatus::type).toList());
  }

  private List<Field> fields() {
    return asked().stream()
        // An answer stored in the case details would change for the other subjects too.
        .filter(
            fact -> !SubjectFields.isShared(fact) || !SubjectStorage.isNamedInCaseDetails(member))
        .filter(fact -> !isAdding() || !datesANotice(fact))
        .toList();
  }

  /** A new subject's notice is a task of its own, which asks for its date. */
  private boolean datesANotice(Field fact) {
    return view.assessment().reviews().stream()
        .flatMap(review -> review.type().steps().stream())
        .anyMatch(
            step ->
                step instanceof Step.Obligation duty
                    && duty.doneOn().equals(Optional.of(fact.id())));
  }

  private Map<String, Value> withOwnDates(Map<String, Value> answers) {
    return SubjectFields.withNoDateShared(asked(), answers);
  }

  private Facts stored() {
    Facts ofCase = view.assessment().facts();
    if (isAdding()) {
      return new SubjectFields(view.framework()).factsOf(member, withOwnDates(Map.of()), ofCase);
    }
    return ofCase.statedBySubject().getOrDefault(member.id(), Facts.none());
  }

  private EditedAnswers edits() {
    return new EditedAnswers(
        FormAnswers.FACT, fields(), FamilyQuestions.known(stored().values()), submitted);
  }

  private DateWarnings dateWarnings() {
    Map<String, Value> changes = edits().changes();
    return new DateWarnings(
        FormAnswers.FACT, view.framework(), stored().with(changes), changes.keySet(), submitted);
  }

  List<FieldError> conflicts() {
    return isWithdrawing() ? List.of() : edits().conflicts(field -> "A colleague");
  }

  List<FieldError> errors() {
    List<FieldError> errors = new ArrayList<>(conflicts());
    if (!isWithdrawing()) {
      errors.addAll(FormAnswers.read(FormAnswers.FACT, edits().editedFields(), submitted).errors());
      errors.addAll(dateWarnings().errors());
    }
    return errors;
  }

  /** Returns the command, or empty if the form changes nothing. */
  Optional<CaseCommand> command() {
    if (isWithdrawing()) {
      return Optional.of(new FamilyCommand.WithdrawSubject(member.id()));
    }
    Map<String, Value> changes = new HashMap<>(edits().changes());
    edits().cleared().forEach(id -> changes.put(id, new Value.NotKnown()));
    Facts stored = stored();
    changes.entrySet().removeIf(change -> change.getValue().equals(stored.of(change.getKey())));
    return changes.isEmpty() && !isAdding()
        ? Optional.empty()
        : Optional.of(
            SubjectStorage.commandFor(member, isAdding() ? withOwnDates(changes) : changes));
  }

  FormFlow flow() {
    return FormFlow.of(
            "family/subject.vm",
            CaseHeader.subpage(view, "Subject of the review"),
            form -> page(form.errors()))
        .check(data -> errors())
        .eachRefusal(reason -> FieldError.atQuestion(reason, FormAnswers.FACT, fields()));
  }

  private SubjectPage page(List<FieldError> errors) {
    return new SubjectPage(
        member.displayName(),
        FamilyMemberView.of(view, member).url() + "/subject",
        FamilyPage.url(view),
        isAdding(),
        view.family().canRemove(member),
        questions(false, errors),
        questions(true, errors),
        !isAdding() || !errors.isEmpty(),
        edits().shown(),
        dateWarnings().asked());
  }

  private List<Question> questions(boolean shared, List<FieldError> errors) {
    FormData shown = edits().forRedisplay();
    return fields().stream()
        .filter(field -> SubjectFields.isAskedOfEach(field) != shared)
        .map(
            field ->
                Question.of(
                    FormAnswers.FACT + field.id(), field, Optional.empty(), true, shown, errors))
        .toList();
  }

  /**
   * View model of the form that makes a relative a subject, or changes their facts.
   *
   * @param adding whether they are not yet a subject
   * @param own the questions about the person
   * @param shared the questions about the incident, which start from the case's answers
   * @param fingerprints the stored answers that the form shows, for detecting concurrent edits
   * @param queriedDates the dates that the user is asked to confirm
   */
  public record SubjectPage(
      String name,
      String action,
      String cancelUrl,
      boolean adding,
      boolean withdrawable,
      List<Question> own,
      List<Question> shared,
      boolean sharedOpen,
      String fingerprints,
      String queriedDates) {}
}
