package org.candour.web.cases.corrections;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.files.FileView;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.CorrectionCommand;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.journal.AttachedFile;
import org.candour.domain.journal.CorrectionEvent.Corrected;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.FurtherReferralEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.LogEvent;
import org.candour.domain.pathway.SkipReason;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.documents.Gaps;
import org.candour.engine.log.CaseLog;
import org.candour.engine.text.FormattedEntry;
import org.candour.engine.validation.Journal;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.CorrectableEntry;
import org.candour.web.cases.DependentSteps;
import org.candour.web.common.Urls;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.DateWarnings;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;
import org.candour.web.common.form.FormPrefill;
import org.candour.web.common.form.Question;
import org.candour.web.common.form.Question.Pick;

/** The submitted correction of one field of an entry. */
record CorrectionForm(CaseView view, CorrectableEntry entry, FormData formData) {
  private static final String VALUE = "value-";
  private static final Control<EventTime> WHEN = Control.dateTime("when", "When it happened");
  private static final Control<String> WHY = CommandOptionFields.OVERRIDE_REASON;

  /** Returns the form, or empty if the entry does not exist or the caller may not correct it. */
  static Optional<CorrectionForm> of(CaseView view, long sequence, FormData formData) {
    return view.history().stream()
        .filter(e -> e.sequence() == sequence)
        .map(e -> new CorrectableEntry(view, e))
        .filter(CorrectableEntry::mayBeCorrected)
        .map(e -> new CorrectionForm(view, e, formData))
        .findFirst();
  }

  private JournalEntry originalEntry() {
    return entry.entry();
  }

  /** Returns the answers that can be corrected. */
  private List<Field> fields() {
    return Stream.concat(view.formatter().fields(originalEntry()).stream(), missingFields())
        .filter(field -> entry.mayChange(field) && !isLong(answer(field)))
        .toList();
  }

  /**
   * Returns the required answers, and the reasons for skipped work, that the entry was recorded
   * without.
   */
  private Stream<Field> missingFields() {
    Set<String> recorded =
        view.formatter().fields(originalEntry()).stream()
            .map(Field::id)
            .collect(Collectors.toSet());
    Stream<Field> required =
        Gaps.in(view.assessment(), view.history()).stream()
            .filter(gap -> gap.entry().sequence() == originalEntry().sequence())
            .flatMap(gap -> gap.answer().stream());
    return Stream.concat(required, skipReasons()).filter(field -> !recorded.contains(field.id()));
  }

  private Stream<Field> skipReasons() {
    return originalEntry().event() instanceof DecisionEvent decision
        ? decision.skipped().stream()
            .flatMap(step -> view.assessment().stepDefinition(decision.review(), step).stream())
            .map(step -> new SkipReason(step).field())
        : Stream.empty();
  }

  /**
   * Whether the answer has too many rows to edit on a page. Such an answer is withdrawn and
   * resubmitted.
   */
  private static boolean isLong(Value answer) {
    return answer.open() instanceof Value.Rows rows && rows.rows().size() > Field.HIGHEST_MAX_ROWS;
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

  /** Returns the choice of what to correct. */
  Control<String> selection() {
    List<String> correctable = new ArrayList<>(fields().stream().map(Field::id).toList());
    if (entry.mayChangeTime()) {
      correctable.add(Corrected.HAPPENED);
    }
    if (entry.mayBeWithdrawn()) {
      correctable.add(Corrected.WITHDRAWN);
    }
    return Control.choice("field", correctable, "Choose what was wrong");
  }

  private boolean hasSelection() {
    return selection().find(formData).isPresent();
  }

  FormFlow flow() {
    return FormFlow.of(form -> page(inputTemplate(), form.errors()))
        .controls(selection(), WHY.onlyIf(data -> hasSelection()))
        .check(data -> valueErrors())
        .eachRefusal(this::atControl)
        .requiredVersion(view.tag())
        .preview(data -> page("cases/corrections/check.vm", List.of()));
  }

  /** A withdrawal has no new value, so its check page is also its form. */
  private String inputTemplate() {
    if (withdraws()) {
      return formData.is("stage", "change")
          ? "cases/corrections/choose.vm"
          : "cases/corrections/check.vm";
    }
    return hasSelection() ? "cases/corrections/value.vm" : "cases/corrections/choose.vm";
  }

  private FormPage page(String template, List<FieldError> errors) {
    String history = CaseHeader.url(view) + "/history";
    CorrectionPage.Change change =
        new CorrectionPage.Change(
            field().map(Field::label).orElse(correctsEventTime() ? "When it happened" : ""),
            before(),
            after(),
            correctsEventTime(),
            withdraws());
    CorrectionPage page =
        new CorrectionPage(
            CaseHeader.name(view),
            history + Urls.of(Long.toString(originalEntry().sequence()), "correct"),
            history,
            describeEntry(),
            picks(),
            change,
            field().map(field -> question(field, errors)).stream().toList(),
            dateWarnings().map(DateWarnings::asked).orElse(""));
    return new FormPage(template, CaseHeader.subpage(view, "Correct an entry"), page);
  }

  CorrectionPage.Entry describeEntry() {
    JournalEntry original = originalEntry();
    List<StepStatus> dependents = new DependentSteps(view).of(original);
    return new CorrectionPage.Entry(
        view.formatter().title(original),
        "Entry " + original.sequence() + ", " + FormattedEntry.when(original),
        entry.mayBeWithdrawn(),
        original.event() instanceof FurtherReferralEvent.ReferralAdded
            && view.referrals()
                .find(original.sequence())
                .filter(referral -> referral.acceptance().isEmpty())
                .isPresent(),
        dependents.stream().map(step -> step.step().doneName()).toList(),
        Stream.concat(effectsInLog().stream(), copiesInPapers()).toList());
  }

  /** Names the attachments of a saved email that were copied, because the copies outlast it. */
  private Stream<String> copiesInPapers() {
    Set<String> papers = FileView.generalHashes(view.history());
    return Journal.of(view.history())
        .active(LogEvent.LogFileAttached.class)
        .filter(file -> file.entry() == originalEntry().sequence())
        .filter(file -> papers.contains(file.textOf(AttachedFile.HASH)))
        .map(
            file ->
                "The copy of “"
                    + file.displayTextOf(AttachedFile.NAME)
                    + "” will stay in the case’s papers, where everyone who reads the whole case"
                    + " can open it and it can go in packs. To remove it, withdraw that file too.");
  }

  /** Says what becomes of the to-do and the promise of an entry in the log, if it is withdrawn. */
  private List<String> effectsInLog() {
    CaseLog log = new CaseLog(Journal.of(view.history()));
    long sequence = originalEntry().sequence();
    return Stream.concat(
            log.toDos().stream()
                .filter(toDo -> toDo.entry() == sequence && !toDo.done())
                .map(
                    toDo ->
                        "The to-do “"
                            + toDo.what()
                            + "” will stay in the log until it is done or withdrawn."),
            Stream.ofNullable(log.promises().get(sequence))
                .map(
                    day ->
                        "The promise for "
                            + LondonTime.format(day)
                            + " will be withdrawn with the call."))
        .toList();
  }

  /** Returns the form for the selected field, prefilled with its current answer. */
  CorrectionForm prefilled() {
    FormData current =
        field()
            .flatMap(this::chronology)
            .map(chronology -> chronology.prefill(VALUE))
            .orElseGet(
                () ->
                    FormPrefill.with(
                        VALUE, field().stream().toList(), entry.corrected().answers()));
    return new CorrectionForm(view, entry, current.with("field", selectedField()));
  }

  private List<Pick> picks() {
    List<Pick> picks = new ArrayList<>();

    fields().forEach(f -> picks.add(pick(f.id(), f.label() + ": " + f.displayText(answer(f)))));
    if (entry.mayChangeTime()) {
      picks.add(pick(Corrected.HAPPENED, "When it happened: " + entry.corrected().when()));
    }
    if (entry.mayBeWithdrawn()) {
      String why = describeEntry().referral() ? "decide the referral again" : "it did not happen";
      picks.add(pick(Corrected.WITHDRAWN, "The whole entry: " + why));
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
    Field asked = chronology(field).map(ChronologyCorrection::asked).orElse(field);
    return Question.of(VALUE + field.id(), asked, Optional.empty(), true, formData, errors)
        .asRequired();
  }

  private String before() {
    return field()
        .map(f -> f.displayText(answer(f)))
        .orElse(correctsEventTime() ? entry.corrected().when() : "");
  }

  private String after() {
    return value().map(v -> field().map(f -> f.displayText(v)).orElse(v.displayText())).orElse("");
  }

  private Optional<Value> value() {
    if (withdraws()) {
      return Optional.of(new Value.YesNo(true));
    }
    return correctsEventTime()
        ? WHEN.find(formData).map(Value.Moment::new)
        : field().flatMap(f -> Optional.ofNullable(answers(f).values().get(f.id())));
  }

  private FormAnswers answers(Field field) {
    return chronology(field)
        .map(chronology -> chronology.read(VALUE, formData))
        .orElseGet(() -> FormAnswers.read(VALUE, List.of(field), formData));
  }

  private Optional<ChronologyCorrection> chronology(Field field) {
    return ChronologyCorrection.of(field, answer(field), view.seenSubjects());
  }

  /** Checks that the new value is valid and then, if all else is, that it is a plausible change. */
  private List<FieldError> valueErrors() {
    List<FieldError> invalid = new ArrayList<>();
    field().ifPresent(field -> invalid.addAll(answers(field).errors()));
    if (correctsEventTime()) {
      WHEN.error(formData).ifPresent(invalid::add);
    }
    if (!invalid.isEmpty() || !hasSelection() || WHY.error(formData).isPresent()) {
      return invalid;
    }
    if (value().isEmpty()) {
      return List.of(FieldError.input(control(), "Enter what it should be"));
    }
    if (isUnchanged()) {
      return List.of(
          FieldError.input(control(), "Enter an answer that is different from the current one"));
    }
    return dateWarnings().map(DateWarnings::errors).orElse(List.of());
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
    return correctsEventTime() ? WHEN.name() : VALUE + selectedField();
  }

  /** Maps a refusal reason from the engine to the field it concerns. */
  private FieldError atControl(Reason reason) {
    String field = reason.field().orElse("");
    boolean concernsValue = field.equals("value") || field.equals(selectedField());
    return FieldError.of(reason, concernsValue && !withdraws() ? control() : "");
  }

  CaseCommand command() {
    return new CorrectionCommand.Correct(
        originalEntry().sequence(), selectedField(), value().orElseThrow());
  }

  /**
   * View model of the three stages of a correction.
   *
   * @param picks what can be corrected
   * @param questions the question to answer again; empty when correcting the time or withdrawing
   * @param queriedDates the dates that the user is asked to confirm
   */
  public record CorrectionPage(
      String caseTitle,
      String action,
      String back,
      Entry entry,
      List<Question.Pick> picks,
      Change change,
      List<Question> questions,
      String queriedDates) {

    /**
     * The entry to correct.
     *
     * @param caption its number and when it happened
     * @param referral whether it added a public referral to the case
     * @param dependents the completed steps that relied on it
     * @param effects sentences on what else withdrawing it does
     */
    public record Entry(
        String title,
        String caption,
        boolean withdrawable,
        boolean referral,
        List<String> dependents,
        List<String> effects) {}

    /** What the correction changes. Its texts are empty until they are chosen or entered. */
    public record Change(
        String label, String before, String after, boolean correctsTime, boolean withdraws) {}
  }
}
