package org.candour.web.cases.referral;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.criteria.Value;
import org.candour.domain.pathway.Referrer;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.EventTime;
import org.candour.engine.family.FamilyFields;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.referral.ReferralStep.Kind;
import org.candour.web.common.ReasonView;
import org.candour.web.common.form.AnswerLine;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question;

/**
 * View model of the page on which a referral is checked and sent.
 *
 * @param withdrawn the answers whose questions the policy no longer asks, or the case now answers
 */
public record ReferralAnswersPage(
    ReferralFrame frame,
    String back,
    List<Problem> problems,
    boolean policyChanged,
    List<AnswerLine> withdrawn,
    List<String> cautions,
    ReferralWarnings warnings,
    List<EarlierReviews.Choice> earlier,
    List<Part> parts) {
  private static final String NOT_SAVED =
      "Your answer will not be saved, because this question does not apply to this referral.";

  private static final Control<EventTime> RECEIVED =
      Control.dateTime("happened", "The date it happened")
          .onlyIf(data -> data.is("basis", "report"));

  /** An error, with a link to the page on which to put it right if there is one. */
  public record Problem(String where, String href, ReasonView reason) {}

  /** The answers in one section. */
  public record Part(String title, String href, List<Line> lines) {}

  /** An answer, with any question above it and notes below it. */
  public record Line(String question, String answer, List<String> notes) {}

  static ReferralAnswersPage of(
      ReferralFrame frame,
      ReferralOutline outline,
      List<FieldError> errors,
      ReferralWarnings warnings) {
    String policy = outline.data().text(ReferralEdits.POLICY);
    boolean changed = !policy.isEmpty() && !policy.equals(frame.policy());
    List<ReferralStep> path = outline.mainPath();
    return new ReferralAnswersPage(
        frame,
        frame.url() + "/" + path.get(path.size() - 1).slug(),
        errors.stream().map(error -> problem(frame, outline, error)).toList(),
        changed,
        withdrawn(outline),
        outline.form().cautions(),
        warnings,
        new EarlierReviews(outline.form()).choices(),
        Stream.concat(
                outline.sections().stream()
                    .filter(section -> section != ReferralSection.FILES)
                    .map(section -> part(frame, outline, section)),
                known(outline.form()).stream())
            .toList());
  }

  static List<AnswerLine> withdrawn(ReferralOutline outline) {
    Set<String> asked =
        outline.steps().stream()
            .flatMap(step -> outline.inputs(step).stream())
            .collect(Collectors.toSet());
    return asTyped(ReferralEdits.without(outline.data(), asked::contains));
  }

  private static Optional<Part> known(ReferralForm form) {
    List<Line> lines =
        form.knownLines().stream()
            .map(line -> new Line(line.label(), line.answer(), List.of()))
            .toList();
    return form.into()
        .filter(view -> !lines.isEmpty())
        .map(view -> CaseHeader.url(view) + "/facts")
        .map(href -> new Part("Case details already recorded", href, lines));
  }

  /** Lists answers without the policy's questions, so that they can be copied. */
  static List<AnswerLine> asTyped(FormData data) {
    return ReferralEdits.answersIn(ReferralRefusals.without(data)).carried().stream()
        .filter(
            field ->
                !field
                    .name()
                    .matches("|policy|sure|agency|link-to-.*|replaces-.*|relative-[0-9]+-subject"))
        .map(
            field ->
                new AnswerLine(
                    Sentence.ofId(field.name().replaceFirst("^(fact|answer)-(?=.)", "")),
                    field.value()))
        .sorted(Comparator.comparing(AnswerLine::label))
        .toList();
  }

  private static Problem problem(ReferralFrame frame, ReferralOutline outline, FieldError error) {
    return outline
        .stepOf(error.control())
        .map(
            step ->
                new Problem(
                    outline.title(step),
                    frame.url()
                        + "/"
                        + ReferralNavigation.linkWithErrors(step, true)
                        + "#"
                        + error.control(),
                    error.reason()))
        .orElseGet(() -> new Problem("", "", error.reason()));
  }

  private static Part part(ReferralFrame frame, ReferralOutline outline, ReferralSection section) {
    List<ReferralStep> steps =
        outline.steps().stream().filter(step -> outline.parent(step).section() == section).toList();
    return new Part(
        section.title(),
        frame.url() + "/" + ReferralNavigation.link(steps.get(0), true),
        steps.stream().flatMap(step -> lines(outline, step)).toList());
  }

  private static Stream<Line> lines(ReferralOutline outline, ReferralStep step) {
    return switch (step.kind()) {
      case YOU -> Stream.of(referrer(outline.form()));
      case PEOPLE -> Stream.of(subject(outline, step));
      case DETAILS, RELATIVE ->
          Stream.of(
                  new Line(
                      "",
                      outline.person(step.number()).description(),
                      notes(
                          outline,
                          step,
                          Set.of(
                              FamilyFields.NAME,
                              FamilyFields.RELATIONSHIP,
                              FamilyFields.RELATED_TO))))
              .filter(
                  line ->
                      step.kind() == Kind.RELATIVE
                          || !line.notes().isEmpty()
                          || !line.answer().equals(outline.title(step)));
      case ENTRY ->
          Stream.of(
              new Line(
                  outline.title(step),
                  String.join("\n", notes(outline, step, Set.of())),
                  ifNotSaved(outline, step.list())));
      default ->
          outline.controls(step).stream()
              .filter(control -> control.entries(outline.data()).isEmpty())
              .flatMap(
                  control ->
                      control.answer(outline.data()).stream()
                          .map(
                              answer ->
                                  new Line(
                                      outline
                                              .whose(step, control)
                                              .map(whose -> whose + ": ")
                                              .orElse("")
                                          + control.field().label(),
                                      answer,
                                      ifNotSaved(outline, control.name()))));
    };
  }

  private static List<String> ifNotSaved(ReferralOutline outline, String control) {
    return outline.form().inapplicable().stream()
        .filter(asked -> control.equals(FormAnswers.ANSWER + asked.field().id()))
        .map(asked -> NOT_SAVED)
        .toList();
  }

  private static Line referrer(ReferralForm form) {
    FormData data = form.formData();
    String agency =
        form.referrer().section().agencies().stream()
            .filter(pick -> pick.picked() && !pick.value().equals(ReferrerForm.UNLISTED.id()))
            .map(Question.Pick::label)
            .findFirst()
            .orElse("");
    return new Line(
        "",
        joined(data.text(Referrer.NAME), data.text(Referrer.ORGANISATION), agency),
        List.of(
            joined(data.text(Referrer.EMAIL), data.text(Referrer.TELEPHONE)),
            RECEIVED.find(data).map(when -> "Received " + when.displayText()).orElse("")));
  }

  private static Line subject(ReferralOutline outline, ReferralStep step) {
    Map<String, String> answers = new HashMap<>();
    boolean unborn =
        outline.controls(step).stream()
            .anyMatch(
                control ->
                    control.role().equals(FamilyFields.STATUS)
                        && outline.data().is(control.name(), FamilyFields.UNBORN));
    for (ReferralControl control : outline.controls(step)) {
      control
          .value(outline.data())
          .ifPresent(value -> answers.put(control.role(), phrase(control, value, unborn)));
    }
    List<String> notes =
        new ArrayList<>(
            notes(
                outline,
                step,
                Set.of(
                    FamilyFields.NAME,
                    FamilyFields.BORN,
                    ReferralPersonForm.HARM,
                    FamilyFields.RELATIONSHIP,
                    FamilyFields.RELATED_TO)));
    notes.add(0, answers.getOrDefault(ReferralPersonForm.HARM, ""));
    return new Line(
        "",
        joined(
            answers.getOrDefault(FamilyFields.NAME, "Name not known"),
            outline.person(step.number()).relationship().orElse(""),
            answers.getOrDefault(FamilyFields.BORN, "")),
        notes);
  }

  private static String phrase(ReferralControl control, Value value, boolean unborn) {
    if (!(value instanceof Value.NotKnown)) {
      String verb = unborn ? "due " : "born ";
      return (control.role().equals(FamilyFields.BORN) ? verb : "")
          + control.field().displayText(value);
    }
    return switch (control.role()) {
      case FamilyFields.NAME -> "Name not known";
      case FamilyFields.BORN -> unborn ? "due date not known" : "date of birth not known";
      default -> "Harm not known";
    };
  }

  private static List<String> notes(
      ReferralOutline outline, ReferralStep step, Set<String> shownAlready) {
    return outline.controls(step).stream()
        .filter(control -> !shownAlready.contains(control.role()))
        .flatMap(
            control ->
                control
                    .answer(outline.data())
                    .map(answer -> control.field().label() + ": " + answer)
                    .stream())
        .toList();
  }

  private static String joined(String... parts) {
    return Stream.of(parts).filter(part -> !part.isEmpty()).collect(Collectors.joining(", "));
  }
}
