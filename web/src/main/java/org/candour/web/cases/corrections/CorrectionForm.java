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
  static Optional<CorrectionForm> of(CaseView view, Caller caller, long place, FormData formData) {
    return view.history().stream()
        .filter(e -> e.place() == place)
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
    return originalEntry().what().attachedFile().isPresent()
        ? List.of()
        : Stream.concat(view.words().fields(originalEntry()).stream(), missingFields())
            .filter(field -> !isLong(answer(field)))
            .toList();
  }

  /** Returns the required answers that an older API client left out. */
  private Stream<Field> missingFields() {
    Set<String> recorded =
        view.words().fields(originalEntry()).stream().map(Field::id).collect(Collectors.toSet());
    return Gaps.in(view.assessment(), view.history()).stream()
        .filter(gap -> gap.entry().place() == originalEntry().place())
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

  CorrectionPage page(List<FieldError> wrong) {
    String base = CaseHeader.url(caller, view.reference());
    return new CorrectionPage(
        CaseHeader.name(view),
        view.words().title(originalEntry()),
        "Entry " + originalEntry().place() + ", " + originalEntry().metadata().happened().words(),
        base + Urls.of("history", Long.toString(originalEntry().place()), "correct"),
        base + "/history",
        picks(),
        entry.mayBeWithdrawn(),
        selectedField(),
        field().map(Field::label).orElse(correctsEventTime() ? "When it happened" : ""),
        before(),
        after(),
        field().map(f -> question(f, wrong)).stream().toList(),
        correctsEventTime(),
        Question.Parts.of(WHEN, formData),
        FieldError.messageFor(WHEN, wrong),
        withdraws(),
        new DependentSteps(view)
            .of(originalEntry()).stream().map(step -> step.step().doneName()).toList(),
        formData.carried(),
        dateWarnings().map(DateWarnings::asked).orElse(""),
        CommandOptionFields.of(formData, false, view.tag(), wrong),
        ErrorSummary.of(wrong));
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
          pick(Corrected.HAPPENED, "When it happened: " + entry.corrected().happened().words()));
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

  private Question question(Field field, List<FieldError> wrong) {
    return Question.of(VALUE + field.id(), field, Optional.empty(), true, formData, wrong)
        .asRequired();
  }

  private String before() {
    return field()
        .map(f -> AnswerLine.format(f, answer(f)))
        .orElse(correctsEventTime() ? entry.corrected().happened().words() : "");
  }

  private String after() {
    return value().map(v -> field().map(f -> AnswerLine.format(f, v)).orElse(v.words())).orElse("");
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
    List<FieldError> wrong = new ArrayList<>(CommandOptionFields.validate(formData));
    field().ifPresent(f -> wrong.addAll(answers(f).errors()));
    if (correctsEventTime()) {
      DateInput.read(WHEN, formData)
          .errors()
          .ifPresent(w -> wrong.add(FieldError.input(WHEN, "When it happened " + w)));
    }
    if (wrong.isEmpty() && value().isEmpty()) {
      wrong.add(FieldError.input(control(), "Enter what it should be"));
    } else if (wrong.isEmpty() && isUnchanged()) {
      wrong.add(
          FieldError.input(control(), "Enter an answer that is different from the current one"));
    }
    if (wrong.isEmpty()) {
      dateWarnings().ifPresent(days -> wrong.addAll(days.errors()));
    }
    return wrong;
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
        originalEntry().place(), selectedField(), value().orElseThrow());
  }
}
