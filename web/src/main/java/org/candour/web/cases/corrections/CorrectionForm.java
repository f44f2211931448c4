package org.candour.web.cases.corrections;

import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.CorrectionCommand;
import org.candour.application.common.request.Caller;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.journal.CorrectionEvent.Corrected;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.rule.Reason;
import org.candour.engine.documents.Gaps;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.CorrectableEntry;
import org.candour.web.cases.DependentSteps;
import org.candour.web.common.Urls;
import org.candour.web.common.form.AnswerLine;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.DateInput;
import org.candour.web.common.form.DateWarnings;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormPrefill;
import org.candour.web.common.form.Question;
import org.candour.web.common.form.Question.Pick;

/** The submitted correction of one field of an entry. */
record CorrectionForm(CaseView view, CorrectableEntry entry, Caller caller, FormData formData) {
  private static final String VALUE = "value-";
  private static final String WHEN = "when";

  /** Returns the form, or empty if the entry does not exist or the caller may not correct it. */
  static Optional<CorrectionForm> of(
      CaseView view, Caller caller, long sequence, FormData formData) {
    return view.history().stream()
        .filter(e -> e.sequence() == sequence)
        .map(e -> new CorrectableEntry(view, e))
        .filter(e -> e.mayBeCorrectedBy(caller))
        .map(e -> new CorrectionForm(view, e, caller, formData))
        .findFirst();
  }

  private JournalEntry originalEntry() {
    return entry.entry();
  }

  /**
   * Returns the correctable fields. An attachment has none: it is withdrawn or superseded by a new
   * version.
   */
  private List<Field> fields() {
    return originalEntry().event().attachedFile().isPresent()
        ? List.of()
        : Stream.concat(view.formatter().fields(originalEntry()).stream(), missingFields())
            .filter(field -> !isLong(answer(field)))
            .toList();
  }

  /** Returns the required answers that an older API client left out. */
  private Stream<Field> missingFields() {
    Set<String> recorded =
        view.formatter().fields(originalEntry()).stream()
            .map(Field::id)
            .collect(Collectors.toSet());
    return Gaps.in(view.assessment(), view.history()).stream()
        .filter(gap -> gap.entry().sequence() == originalEntry().sequence())
        .flatMap(gap -> gap.answer().stream())
        .filter(field -> !recorded.contains(field.id()));
  }

  /**
   * Whether the answer has too many rows to edit on a page. Such an answer is withdrawn and
   * resubmitted.
   */
  private static boolean isLong(Value answer) {
    return answer.open() instanceof Value.Rows rows && rows.rows().size() > Field.MOST_EVER;
  }

  private String selectedField() {
    return formData.text("field");
  }

  private Optional<Field> field() {
    return fields().stream().filter(f -> f.id().equals(selectedField())).findFirst();
  }

  private boolean correctsEventTime() {
    return selectedField().equals(Corrected.HAPPENED);
  }

  boolean withdraws() {
    return selectedField().equals(Corrected.WITHDRAWN) && entry.mayBeWithdrawn();
  }

  /** Whether the user has chosen what to correct. */
  boolean hasSelection() {
    return correctsEventTime() || withdraws() || field().isPresent();
  }

  CorrectionPage page(List<FieldError> errors) {
    String base = CaseHeader.url(caller, view.reference());
    return new CorrectionPage(
        CaseHeader.name(view),
        view.formatter().title(originalEntry()),
        "Entry "
            + originalEntry().sequence()
            + ", "
            + originalEntry().metadata().happened().displayText(),
        base + Urls.of("history", Long.toString(originalEntry().sequence()), "correct"),
        base + "/history",
        picks(),
        entry.mayBeWithdrawn(),
        selectedField(),
        field().map(Field::label).orElse(correctsEventTime() ? "When it happened" : ""),
        before(),
        after(),
        field().map(f -> question(f, errors)).stream().toList(),
        correctsEventTime(),
        Question.Parts.of(WHEN, formData),
        FieldError.messageFor(WHEN, errors),
        withdraws(),
        new DependentSteps(view)
            .of(originalEntry()).stream().map(step -> step.step().doneName()).toList(),
        formData.carried(),
        dateWarnings().map(DateWarnings::asked).orElse(""),
        CommandOptionFields.of(formData, false, view.tag(), errors),
        ErrorSummary.of(errors));
  }

  /** Returns a copy prefilled with the current answer. */
  CorrectionForm prefilled() {
    MultivaluedMap<String, String> form = new MultivaluedHashMap<>();
    field()
        .ifPresent(
            f ->
                form.putAll(
                    FormPrefill.with(VALUE, List.of(f), entry.corrected().answers()).fields()));
    form.putAll(formData.fields());
    return new CorrectionForm(view, entry, caller, new FormData(form));
  }

  private List<Pick> picks() {
    List<Pick> picks = new ArrayList<>();
    if (entry.mayChangeAnswers()) {
      fields()
          .forEach(
              f -> picks.add(pick(f.id(), f.label() + ": " + AnswerLine.format(f, answer(f)))));
    }
    if (entry.mayChangeTime()) {
      picks.add(
          pick(
              Corrected.HAPPENED,
              "When it happened: " + entry.corrected().happened().displayText()));
    }
    if (entry.mayBeWithdrawn()) {
      picks.add(pick(Corrected.WITHDRAWN, "The whole entry: it did not happen"));
    }
    return picks;
  }

  private Pick pick(String value, String label) {
    return new Pick(value, label, formData.is("field", value));
  }

  private Value answer(Field field) {
    return entry.corrected().answers().getOrDefault(field.id(), new Value.NotKnown());
  }

  private Question question(Field field, List<FieldError> errors) {
    return Question.of(VALUE + field.id(), field, Optional.empty(), true, formData, errors)
        .asRequired();
  }

  private String before() {
    return field()
        .map(f -> AnswerLine.format(f, answer(f)))
        .orElse(correctsEventTime() ? entry.corrected().happened().displayText() : "");
  }

  private String after() {
    return value()
        .map(v -> field().map(f -> AnswerLine.format(f, v)).orElse(v.displayText()))
        .orElse("");
  }

  private Optional<Value> value() {
    if (withdraws()) {
      return Optional.of(new Value.YesNo(true));
    }
    return correctsEventTime()
        ? DateInput.read(WHEN, formData).when().map(Value.Moment::new)
        : field().flatMap(f -> Optional.ofNullable(answers(f).values().get(f.id())));
  }

  private FormAnswers answers(Field field) {
    return FormAnswers.read(VALUE, List.of(field), formData);
  }

  List<FieldError> errors() {
    if (!hasSelection()) {
      return List.of(FieldError.input("field", "Choose what was wrong"));
    }
    List<FieldError> errors = new ArrayList<>(CommandOptionFields.validate(formData));
    field().ifPresent(f -> errors.addAll(answers(f).errors()));
    if (correctsEventTime()) {
      DateInput.read(WHEN, formData)
          .errors()
          .ifPresent(w -> errors.add(FieldError.input(WHEN, "When it happened " + w)));
    }
    if (errors.isEmpty() && value().isEmpty()) {
      errors.add(FieldError.input(control(), "Enter what it should be"));
    } else if (errors.isEmpty() && isUnchanged()) {
      errors.add(
          FieldError.input(control(), "Enter an answer that is different from the current one"));
    }
    if (errors.isEmpty()) {
      dateWarnings().ifPresent(days -> errors.addAll(days.errors()));
    }
    return errors;
  }

  /** Returns the date warnings, if this entry is still the source of the fact's current value. */
  private Optional<DateWarnings> dateWarnings() {
    Facts facts = view.assessment().facts();
    return field()
        .filter(f -> view.framework().facts().containsKey(f.id()))
        .filter(f -> facts.of(f.id()).equals(answer(f).open()))
        .flatMap(f -> value())
        .map(
            value -> {
              Map<String, Value> all = new HashMap<>(facts.values());
              all.put(selectedField(), value);
              return new DateWarnings(
                  VALUE, view.framework(), new Facts(all), Set.of(selectedField()), formData);
            });
  }

  private boolean isUnchanged() {
    return correctsEventTime()
        ? value().flatMap(Value::moment).filter(entry.corrected().happened()::equals).isPresent()
        : field().filter(f -> value().filter(answer(f).open()::equals).isPresent()).isPresent();
  }

  private String control() {
    return correctsEventTime() ? WHEN : VALUE + selectedField();
  }

  /** Maps a refusal reason from the engine to the field it concerns. */
  FieldError errors(Reason reason) {
    String field = reason.field().orElse("");
    boolean concernsValue = field.equals("value") || field.equals(selectedField());
    return FieldError.of(reason, concernsValue && !withdraws() ? control() : "");
  }

  CaseCommand command() {
    return new CorrectionCommand.Correct(
        originalEntry().sequence(), selectedField(), value().orElseThrow());
  }
}
