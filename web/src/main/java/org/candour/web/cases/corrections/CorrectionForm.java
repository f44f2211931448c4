package org.candour.web.cases.corrections;

import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.casework.cases.CaseView;
import org.candour.casework.command.Command;
import org.candour.casework.request.Caller;
import org.candour.criteria.Facts;
import org.candour.criteria.Value;
import org.candour.form.Field;
import org.candour.journal.Entry;
import org.candour.journal.Happening.Corrected;
import org.candour.rule.Reason;
import org.candour.web.cases.CaseHead;
import org.candour.web.cases.CorrectableEntry;
import org.candour.web.form.Dated;
import org.candour.web.form.DayDoubts;
import org.candour.web.form.ErrorSummary;
import org.candour.web.form.FieldError;
import org.candour.web.form.FormAnswers;
import org.candour.web.form.FormFilling;
import org.candour.web.form.Line;
import org.candour.web.form.Question;
import org.candour.web.form.Question.Pick;
import org.candour.web.form.Submitted;
import org.candour.web.form.TermsFields;
import org.candour.web.shared.Addresses;

/** The submitted correction of one field of an entry. */
record CorrectionForm(CaseView view, CorrectableEntry entry, Caller caller, Submitted said) {
  private static final String VALUE = "value-";
  private static final String WHEN = "when";

  /** Returns the form, or empty if the entry does not exist or the caller may not correct it. */
  static Optional<CorrectionForm> of(CaseView view, Caller caller, long place, Submitted said) {
    return view.history().stream()
        .filter(e -> e.place() == place)
        .map(e -> new CorrectableEntry(view, e))
        .filter(e -> e.mayBeCorrectedBy(caller))
        .map(e -> new CorrectionForm(view, e, caller, said))
        .findFirst();
  }

  private Entry its() {
    return entry.entry();
  }

  /**
   * Returns the correctable fields. An attachment has none: it is withdrawn or superseded by a new
   * version.
   */
  private List<Field> fields() {
    return its().what().attaches().isPresent()
        ? List.of()
        : view.words().fields(its()).stream().filter(field -> !isLong(answer(field))).toList();
  }

  /**
   * Whether the answer has too many rows to edit on a page. Such an answer is withdrawn and
   * resubmitted.
   */
  private static boolean isLong(Value answer) {
    return answer.open() instanceof Value.Rows rows && rows.rows().size() > Field.MOST_EVER;
  }

  private String what() {
    return said.text("field");
  }

  private Optional<Field> field() {
    return fields().stream().filter(f -> f.id().equals(what())).findFirst();
  }

  private boolean happened() {
    return what().equals(Corrected.HAPPENED);
  }

  boolean withdraws() {
    return what().equals(Corrected.WITHDRAWN) && entry.mayBeWithdrawn();
  }

  /** Whether the user has chosen what to correct. */
  boolean chosen() {
    return happened() || withdraws() || field().isPresent();
  }

  CorrectionPage page(List<FieldError> wrong) {
    String base = CaseHead.address(caller, view.reference());
    return new CorrectionPage(
        CaseHead.name(view),
        view.words().title(its()),
        "Entry " + its().place() + ", " + its().stamp().happened().words(),
        base + Addresses.of("history", Long.toString(its().place()), "correct"),
        base + "/history",
        picks(),
        entry.mayBeWithdrawn(),
        what(),
        field().map(Field::label).orElse(happened() ? "When it happened" : ""),
        before(),
        after(),
        field().map(f -> question(f, wrong)).stream().toList(),
        happened(),
        Question.Parts.of(WHEN, said),
        FieldError.with(WHEN, wrong),
        withdraws(),
        said.carried(),
        doubts().map(DayDoubts::asked).orElse(""),
        TermsFields.of(said, false, view.tag(), wrong),
        ErrorSummary.of(wrong));
  }

  /** Returns a copy prefilled with the current answer. */
  CorrectionForm filled() {
    MultivaluedMap<String, String> form = new MultivaluedHashMap<>();
    field()
        .ifPresent(
            f ->
                form.putAll(
                    FormFilling.with(VALUE, List.of(f), entry.corrected().answers()).fields()));
    form.putAll(said.fields());
    return new CorrectionForm(view, entry, caller, new Submitted(form));
  }

  private List<Pick> picks() {
    List<Pick> picks = new ArrayList<>();
    fields().forEach(f -> picks.add(pick(f.id(), f.label() + ": " + Line.words(f, answer(f)))));
    picks.add(
        pick(Corrected.HAPPENED, "When it happened: " + entry.corrected().happened().words()));
    if (entry.mayBeWithdrawn()) {
      picks.add(pick(Corrected.WITHDRAWN, "All of it: it never happened"));
    }
    return picks;
  }

  private Pick pick(String value, String label) {
    return new Pick(value, label, said.is("field", value));
  }

  private Value answer(Field field) {
    return entry.corrected().answers().getOrDefault(field.id(), new Value.NotKnown());
  }

  private Question question(Field field, List<FieldError> wrong) {
    return Question.of(VALUE + field.id(), field, Optional.empty(), true, said, wrong).asRequired();
  }

  private String before() {
    return field()
        .map(f -> Line.words(f, answer(f)))
        .orElse(happened() ? entry.corrected().happened().words() : "");
  }

  private String after() {
    return value().map(v -> field().map(f -> Line.words(f, v)).orElse(v.words())).orElse("");
  }

  private Optional<Value> value() {
    if (withdraws()) {
      return Optional.of(new Value.YesNo(true));
    }
    return happened()
        ? Dated.read(WHEN, said).when().map(Value.Moment::new)
        : field().flatMap(f -> Optional.ofNullable(answers(f).values().get(f.id())));
  }

  private FormAnswers answers(Field field) {
    return FormAnswers.read(VALUE, List.of(field), said);
  }

  List<FieldError> wrong() {
    if (!chosen()) {
      return List.of(FieldError.input("field", "Choose what was wrong"));
    }
    List<FieldError> wrong = new ArrayList<>(TermsFields.wrong(said));
    field().ifPresent(f -> wrong.addAll(answers(f).wrong()));
    if (happened()) {
      Dated.read(WHEN, said)
          .wrong()
          .ifPresent(w -> wrong.add(FieldError.input(WHEN, "When it happened " + w)));
    }
    if (wrong.isEmpty() && value().isEmpty()) {
      wrong.add(FieldError.input(control(), "Enter what it should be"));
    } else if (wrong.isEmpty() && same()) {
      wrong.add(FieldError.input(control(), "This is what stands now. Enter what it should be"));
    }
    if (wrong.isEmpty()) {
      doubts().ifPresent(days -> wrong.addAll(days.wrong()));
    }
    return wrong;
  }

  /** Returns the date warnings, if this entry is still the source of the fact's current value. */
  private Optional<DayDoubts> doubts() {
    Facts facts = view.assessment().facts();
    return field()
        .filter(f -> view.framework().facts().containsKey(f.id()))
        .filter(f -> facts.of(f.id()).equals(answer(f).open()))
        .flatMap(f -> value())
        .map(
            its -> {
              Map<String, Value> all = new HashMap<>(facts.values());
              all.put(what(), its);
              return new DayDoubts(VALUE, view.framework(), new Facts(all), Set.of(what()), said);
            });
  }

  private boolean same() {
    return happened()
        ? value().flatMap(Value::moment).filter(entry.corrected().happened()::equals).isPresent()
        : field().filter(f -> value().filter(answer(f).open()::equals).isPresent()).isPresent();
  }

  private String control() {
    return happened() ? WHEN : VALUE + what();
  }

  /** Maps a refusal reason from the engine to the field it concerns. */
  FieldError wrong(Reason reason) {
    String field = reason.field().orElse("");
    boolean mine = field.equals("value") || field.equals(what());
    return FieldError.of(reason, mine && !withdraws() ? control() : "");
  }

  Command.OnCase command() {
    return new Command.Correct(its().place(), what(), value().orElseThrow());
  }
}
