package org.candour.web.cases.steps;

import jakarta.ws.rs.core.Response;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.family.SubjectStorage;
import org.candour.application.common.command.ReviewCommand;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.framework.FactUse;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonNames;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.DateWarnings;
import org.candour.web.common.form.EditedAnswers;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;
import org.candour.web.common.form.ParsedField;
import org.candour.web.common.form.Question;

/**
 * The form for a case's facts. It is prefilled with the known values, and only changes are
 * recorded.
 */
record FactsForm(CaseView view, FormData formData, List<Field> fields, EditedAnswers edits) {
  FactsForm(CaseView view, FormData formData) {
    this(view, formData, fieldsOf(view, formData));
  }

  private FactsForm(CaseView view, FormData formData, List<Field> fields) {
    this(
        view,
        formData,
        fields,
        new EditedAnswers(FormAnswers.FACT, fields, view.assessment().facts().values(), formData));
  }

  FormFlow flow() {
    return FormFlow.of(form -> page(form.errors()))
        .check(data -> errors())
        .acceptingPastEvent()
        .eachRefusal(this::atControl);
  }

  boolean hasConcurrentEdits() {
    return !concurrentEdits().isEmpty();
  }

  /** Shows what another user has changed, with any other errors. */
  Response showConflict() {
    List<FieldError> errors = new ArrayList<>(errors());
    errors.addAll(CommandOptionFields.validate(formData));
    return flow().conflict(formData, errors);
  }

  ReviewCommand.RecordFacts command() {
    return new ReviewCommand.RecordFacts(changed());
  }

  /**
   * Another type's fact is included only if it has an answer, stored or sent. An answer by which a
   * decision raises a task is left out, because only a correction of the decision should undo it.
   */
  private static List<Field> fieldsOf(CaseView view, FormData formData) {
    Set<String> foreign =
        FactUse.foreignTo(
            view.assessment().reviews().stream().map(ReviewStatus::type).toList(),
            view.framework());
    List<String> decided =
        view.assessment().reviews().stream()
            .map(ReviewStatus::type)
            .flatMap(FactUse::leftToDecision)
            .toList();
    return view.framework().facts().values().stream()
        .filter(fact -> !decided.contains(fact.id()))
        .filter(
            fact ->
                !foreign.contains(fact.id())
                    || view.assessment().facts().values().containsKey(fact.id())
                    || !ParsedField.of(FormAnswers.FACT + fact.id(), fact, formData)
                        .equals(ParsedField.empty()))
        .filter(fact -> fact.meaning() != Meaning.DELAYED || isTested(fact, view))
        .map(new SubjectStorage(view)::labelled)
        .toList();
  }

  /** A delay has its own page, but a step that tests the fact waits until it is answered. */
  private static boolean isTested(Field fact, CaseView view) {
    return view.assessment().all().stream()
        .flatMap(review -> review.type().steps().stream())
        .flatMap(step -> step.guard().onlyWhen().stream())
        .flatMap(Criterion::factIds)
        .anyMatch(fact.id()::equals);
  }

  private FormPage page(List<FieldError> errors) {
    FormData shown = edits.forRedisplay();
    List<Question> questions =
        fields().stream()
            .map(
                f ->
                    Question.of(
                        FormAnswers.FACT + f.id(), f, Optional.empty(), true, shown, errors))
            .toList();
    String back = CaseHeader.url(view);
    return new FormPage(
        "cases/steps/facts.vm",
        CaseHeader.subpage(view, "Case details"),
        new FactsController.View(
            CaseHeader.name(view),
            back + "/facts",
            back,
            questions,
            edits.shown(),
            dateWarnings().asked()));
  }

  /** Returns an error for each fact that another user changed while this form was open. */
  private List<FieldError> concurrentEdits() {
    return edits().conflicts(field -> lastEditor(field.id()));
  }

  List<FieldError> errors() {
    List<FieldError> errors = new ArrayList<>(concurrentEdits());
    errors.addAll(FormAnswers.read(FormAnswers.FACT, edits.editedFields(), formData).errors());
    errors.addAll(edits.clearedFieldErrors());
    errors.addAll(dateWarnings().errors());
    if (errors.isEmpty() && changed().isEmpty()) {
      errors.add(FieldError.input("", "Change at least one of the answers, or cancel"));
    }
    return errors;
  }

  private DateWarnings dateWarnings() {
    Map<String, Value> all = new HashMap<>(view.assessment().facts().values());
    Map<String, Value> changed = changed();
    all.putAll(changed);
    return new DateWarnings(
        FormAnswers.FACT, view.framework(), new Facts(all), changed.keySet(), formData);
  }

  private FieldError atControl(Reason reason) {
    String field = reason.field().orElse("");
    if (view.framework().facts().containsKey(field)) {
      return FieldError.of(reason, FormAnswers.FACT + field);
    }
    return FieldError.of(reason, field.equals("happened") ? field : "");
  }

  private Map<String, Value> changed() {
    return edits().changes();
  }

  /** Names who last recorded a fact, capitalised to start a sentence. */
  private String lastEditor(String fact) {
    return view.history().stream()
        .filter(entry -> entry.event().answers().containsKey(fact))
        .reduce((earlier, later) -> later)
        .map(entry -> entry.metadata().by().person())
        .map(
            person ->
                person.equals(view.caller().user().person())
                    ? "You"
                    : PersonNames.nameOf(view.names(), person, "Another user"))
        .orElse("Another user");
  }
}
