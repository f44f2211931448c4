package org.candour.web.cases.underway;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.application.common.command.AddReviewUnderWay;
import org.candour.application.common.command.ReferralCommand;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.journal.PastStep;
import org.candour.domain.rule.Reason;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.underway.ListedStep;
import org.candour.engine.underway.PastWork;
import org.candour.engine.underway.UnderWayOutline;
import org.candour.proof.ByteString;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.QuestionControls;

/**
 * Reads the form into a command. It reads every step of the type, whether or not the page showed
 * it.
 */
record UnderWayForm(UnderWayOutline outline, FormData data, LocalDate today) {
  static final String FROM = "from";
  static final String FINISHED = "finished";
  static final String OTHERS = "others";
  private static final Field NAME =
      QuestionControls.question(FamilyFields.NAME, "Full name", FieldKind.TEXT);
  private static final Field BORN =
      QuestionControls.question(FamilyFields.BORN, "Date of birth", FieldKind.DAY);

  /** A question and the name of its control. */
  record Asked(String name, Field field) {}

  private static List<Asked> named(String prefix, List<Field> fields) {
    return fields.stream().map(field -> new Asked(prefix + field.id(), field)).toList();
  }

  List<Asked> facts() {
    return named(FormAnswers.FACT, outline.facts());
  }

  List<Asked> subjectDetails() {
    return named("subject-", outline.subjectDetails());
  }

  List<Asked> referralQuestions() {
    return named(FormAnswers.ANSWER, outline.referralQuestions());
  }

  static List<Asked> questions(ListedStep step) {
    return step.questions().stream()
        .map(field -> new Asked(step.answerField(field.id()), field))
        .toList();
  }

  /** Returns the number of further subjects for whom the form has controls. */
  int others() {
    return Math.min(QuestionControls.numberOrZero(data.text(OTHERS)), Family.MAX_SUBJECTS - 1);
  }

  List<Asked> person(int index) {
    return Stream.concat(details(index).stream(), ownFacts(index).stream()).toList();
  }

  private List<Asked> details(int index) {
    return named(
        "other-" + index + "-",
        Stream.concat(Stream.of(NAME, BORN), outline.subjectDetails().stream()).toList());
  }

  private List<Asked> ownFacts(int index) {
    return named("other-" + index + "-fact-", outline.subjectFacts());
  }

  private Control<Value> control(Asked asked) {
    return new LineControls(today).answer(asked.name(), asked.field());
  }

  private Control<LocalDate> received() {
    return new LineControls(today)
        .day(PastWork.RECEIVED, "Referral received")
        .required("Enter the date the referral was received");
  }

  private Control<LocalDate> date(ListedStep step) {
    return new LineControls(today).day(step.dateField(), step.step().doneName());
  }

  private boolean isStarted(List<Asked> questions) {
    return questions.stream().anyMatch(asked -> !data.text(asked.name()).isEmpty());
  }

  boolean isStarted(ListedStep step) {
    return !data.text(step.dateField()).isEmpty()
        || !data.text(step.outcomeField()).isEmpty()
        || isStarted(questions(step));
  }

  private int[] startedPeople() {
    return IntStream.range(0, others()).filter(index -> isStarted(person(index))).toArray();
  }

  private List<Control<?>> controls() {
    List<Control<?>> controls = new ArrayList<>();
    Stream.of(facts(), subjectDetails(), referralQuestions())
        .flatMap(List::stream)
        .map(this::control)
        .forEach(controls::add);
    for (int index : startedPeople()) {
      for (Asked asked : person(index)) {
        controls.add(
            asked.field().equals(NAME)
                ? control(asked).required("Enter the name of person " + (index + 2))
                : control(asked));
      }
    }
    controls.add(received());
    controls.add(Control.text("agency"));
    for (ListedStep step : outline.steps()) {
      if (isStarted(step)) {
        controls.add(
            date(step)
                .required("Enter the date of “" + step.step().doneName() + "”, or clear its row"));
        controls.add(Control.text(step.outcomeField()));
        questions(step).forEach(asked -> controls.add(control(asked)));
      }
    }
    return controls;
  }

  /** Dates are compared with each other only once they can all be read. */
  List<FieldError> errors(List<Reason> refusals) {
    List<FieldError> unreadable =
        controls().stream().flatMap(control -> control.error(data).stream()).toList();
    Stream<FieldError> refused =
        refusals.stream()
            .filter(reason -> unreadable.isEmpty() || reason.kind() == Reason.Kind.INPUT)
            .map(this::atControl)
            .filter(error -> FieldError.messageFor(error.control(), unreadable).isEmpty());
    return Stream.concat(unreadable.stream(), refused).toList();
  }

  /** Places a refusal at the control that it is about. */
  FieldError atControl(Reason reason) {
    String field = reason.field().orElse("");
    List<String> names = List.of(field, FormAnswers.FACT + field, FormAnswers.ANSWER + field);
    return FieldError.of(
        reason,
        controls().stream().map(Control::name).filter(names::contains).findFirst().orElse(""));
  }

  /** Leaves out what cannot be read, so that even a faulty form shows the steps that follow. */
  AddReviewUnderWay command() {
    List<PastStep> steps =
        outline.steps().stream()
            .flatMap(
                step ->
                    date(step)
                        .find(data)
                        .map(
                            day ->
                                new PastStep(
                                    step.step().id(),
                                    step.ofCase(),
                                    day,
                                    Control.text(step.outcomeField()).find(data),
                                    values(questions(step))))
                        .stream())
            .toList();
    return new AddReviewUnderWay(
        new ReferralCommand.Refer(
            outline.type().id(),
            data.text("agency"),
            values(facts()),
            values(referralQuestions()),
            family()),
        received().find(data).orElse(today),
        steps,
        data.all(FINISHED),
        Control.text(FROM).find(data));
  }

  private Optional<ReferralCommand.ReferredFamily> family() {
    List<Map<String, Value>> relatives = new ArrayList<>();
    Map<Integer, Map<String, Value>> subjects = new TreeMap<>();
    for (int index : startedPeople()) {
      subjects.put(relatives.size(), values(ownFacts(index)));
      relatives.add(values(details(index)));
    }
    return ReferralCommand.ReferredFamily.of(values(subjectDetails()), relatives)
        .map(family -> family.withSubjects(subjects));
  }

  private Map<String, Value> values(List<Asked> questions) {
    Map<String, Value> values = new TreeMap<>();
    questions.forEach(
        asked ->
            control(asked).find(data).ifPresent(value -> values.put(asked.field().id(), value)));
    return values;
  }

  /** Identifies the answers and the policy from which the deadlines on the page were worked out. */
  String fingerprint() {
    String answers =
        controls().stream()
            .map(control -> control.name() + "=" + data.text(control.name()))
            .collect(Collectors.joining("\n"));
    return ByteString.utf8(outline.framework().version() + "\n" + data.all(FINISHED) + answers)
        .sha256()
        .hex();
  }
}
