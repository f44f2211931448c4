package org.candour.web.meetings.decision;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.reviews.reports.RecordedAnswers;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.pathway.DecisionOption;
import org.candour.web.cases.steps.OptionalDecisionQuestions;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question;
import org.candour.web.reviews.documents.StepDocuments;

/** The questions of a decision, as they are laid out and read on the meeting's page. */
record DecisionQuestions(DecisionForm form) {
  private static final String SUGGESTED = "suggested-";

  private OptionalDecisionQuestions optional() {
    return new OptionalDecisionQuestions(form.view(), form.review(), form.step().id());
  }

  /** Returns some of the step's questions, followed by those that are only offered. */
  List<PathwayQuestion> withOptional(List<PathwayQuestion> own) {
    return Stream.concat(own.stream(), optional().all().stream()).toList();
  }

  /** Returns those that are asked or offered for an outcome. */
  List<PathwayQuestion> forOutcome(String option) {
    Facts facts = form.view().assessment().facts();
    return withOptional(
        form.step().questions().stream()
            .filter(question -> question.applies(option, facts))
            .map(question -> question.in(facts))
            .toList());
  }

  /** Returns those that are asked for any outcome, in the step's order. */
  List<PathwayQuestion> all() {
    Facts facts = form.view().assessment().facts();
    return form.step().questions().stream()
        .filter(
            question ->
                form.step().options().stream()
                    .anyMatch(option -> question.applies(option.id(), facts)))
        .map(question -> question.in(facts))
        .toList();
  }

  /** Reads the answers that go with a proposal. None is required, and documents stay attached. */
  FormAnswers proposed(FormData data) {
    String option = data.text("option");
    return FormAnswers.read(
        FormAnswers.ANSWER,
        (option.isEmpty() ? withOptional(all()) : forOutcome(option))
            .stream()
                .filter(question -> !question.isDocument())
                .map(PathwayQuestion::field)
                .toList(),
        data);
  }

  private Map<String, String> suggestions() {
    Map<String, String> suggestions =
        new LinkedHashMap<>(
            new RecordedAnswers(
                    form.view(), form.review(), form.item().sitting(), form.meeting().names())
                .suggestions(all()));
    suggestions.putAll(optional().suggestions());
    return suggestions;
  }

  /** Fills in what the record holds now, unless the user has edited what it held before. */
  FormData withSuggestions(FormData sent) {
    FormData data = sent;
    for (Map.Entry<String, String> suggestion : suggestions().entrySet()) {
      String field = FormAnswers.ANSWER + suggestion.getKey();
      if (isAsSuggested(sent, field)) {
        data =
            data.with(field, suggestion.getValue()).with(SUGGESTED + field, suggestion.getValue());
      }
    }
    return data;
  }

  /** Whether any answer has been entered, beyond those from the record. */
  static boolean hasInput(FormData data) {
    return data.after(FormAnswers.ANSWER).stream()
        .anyMatch(id -> !isAsSuggested(data, FormAnswers.ANSWER + id));
  }

  private static boolean isAsSuggested(FormData data, String field) {
    return data.text(field)
        .replace("\r\n", "\n")
        .equals(data.text(SUGGESTED + field).replace("\r\n", "\n"));
  }

  DecisionPage.Questions model(FormData shown, List<FieldError> errors) {
    FormData data = withSuggestions(shown);
    Function<PathwayQuestion, Question> toView =
        question ->
            StepDocuments.question(form.view(), form.review().review(), question, data, errors);
    List<PathwayQuestion> all = all();
    Map<String, String> suggestions = suggestions();
    List<PathwayQuestion> criteria = all.stream().takeWhile(this::isCriterion).toList();
    List<PathwayQuestion> rest = all.subList(criteria.size(), all.size());
    return new DecisionPage.Questions(
        criteria.stream().map(toView).toList(),
        rest.stream()
            .filter(question -> !suggestions.containsKey(question.field().id()))
            .sorted(Comparator.comparing(question -> question.field().meaning() != Meaning.REASONS))
            .map(question -> asked(question, toView.apply(question)))
            .toList(),
        rest.stream()
            .filter(question -> suggestions.containsKey(question.field().id()))
            .map(toView)
            .toList(),
        suggestions.entrySet().stream()
            .map(
                suggestion ->
                    new FormData.HiddenField(
                        SUGGESTED + FormAnswers.ANSWER + suggestion.getKey(),
                        suggestion.getValue()))
            .toList(),
        optional().model(data, errors));
  }

  private boolean isCriterion(PathwayQuestion question) {
    FieldKind kind = question.field().kind();
    boolean isFact = form.view().framework().facts().containsKey(question.field().id());
    return (kind == FieldKind.YES_NO || (isFact && kind == FieldKind.CHOICE))
        && question.onlyFor().isEmpty()
        && question.mustBe().isEmpty();
  }

  private DecisionPage.Asked asked(PathwayQuestion question, Question view) {
    List<DecisionOption> options = form.step().options();
    List<DecisionOption> own =
        options.stream().filter(option -> question.onlyFor().contains(option.id())).toList();
    return new DecisionPage.Asked(
        view,
        own.stream().map(option -> options.indexOf(option) + 1).toList(),
        own.stream().map(DecisionOption::label).collect(Collectors.joining("; ")));
  }
}
