package org.candour.web.cases.referral;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.PathwayQuestion;
import org.candour.engine.family.FamilyFields;
import org.candour.web.cases.referral.ReferralStep.Kind;
import org.candour.web.common.ReasonView;
import org.candour.web.common.form.DateWarnings;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.Question;

/**
 * View model of one page of a referral.
 *
 * @param kind what it asks for, as in its URL
 * @param changing whether it returns to the check page
 * @param folded the section's other people, one to a line
 * @param item the heading of the person or entry that is open; empty if none is
 * @param add the text of the button that adds another; empty if there is none
 * @param full whether the form takes no more people
 * @param queriedDates the dates that the user confirms by continuing
 */
public record ReferralSectionPage(
    ReferralFrame frame,
    String slug,
    String kind,
    boolean changing,
    String caption,
    String heading,
    List<Line> folded,
    String item,
    boolean removable,
    List<Input> inputs,
    String add,
    boolean full,
    String queriedDates,
    ReferrerSection referrer,
    ReasonView rule) {
  private static final int MOST_RADIOS = 8;
  private static final int SUMMARY_LENGTH = 80;

  /**
   * The questions about who is referring.
   *
   * @param own whether a person without an account gives their own details
   * @param onBehalf whether the user may give another person's
   */
  public record ReferrerSection(List<Question.Pick> agencies, boolean own, boolean onBehalf) {
    public boolean hasOneAgency() {
      return isSettled(agencies);
    }
  }

  /** A person or entry, with the button that opens their page. */
  public record Line(String text, String note, String button, String slug) {}

  /**
   * A question, and how it is drawn.
   *
   * @param newEntry the page that adds to a list; empty if none can be added
   * @param deaths the answers that say that the person died
   * @param followUps the questions that are asked only after one of its answers, by that answer
   */
  public record Input(
      Question question,
      String widget,
      List<Line> entries,
      String newEntry,
      List<String> deaths,
      Map<String, List<Question>> followUps) {
    public List<Question> after(String answer) {
      return followUps.getOrDefault(answer, List.of());
    }
  }

  static ReferralSectionPage of(
      ReferralFrame frame,
      ReferralOutline outline,
      ReferralStep step,
      boolean changing,
      List<FieldError> errors) {
    List<ReferralSection> sections = outline.sections();
    DateWarnings dates = outline.form().dateWarnings();
    boolean full =
        Set.of(Kind.PEOPLE, Kind.FAMILY, Kind.RELATIVE).contains(step.kind())
            && outline.newPerson(Kind.RELATIVE).isEmpty();
    return new ReferralSectionPage(
        frame,
        step.slug(),
        step.kind().name().toLowerCase(Locale.ROOT),
        changing,
        "Section " + (sections.indexOf(step.section()) + 1) + " of " + sections.size(),
        step.section().heading(),
        folded(outline, step),
        item(outline, step),
        new ReferralEdits(outline).canRemove(step),
        inputs(outline, step, errors),
        full ? "" : add(step),
        full,
        dates.errors().stream().anyMatch(errors::contains) ? dates.asked() : "",
        outline.form().referrer().section(),
        ReasonView.of(outline.form().type().referral().rule()));
  }

  private static String add(ReferralStep step) {
    return switch (step.kind()) {
      case PEOPLE, RELATIVE -> "Add another person";
      case FAMILY -> "Add a family or household member";
      case ENTRY -> "Add another entry";
      default -> "";
    };
  }

  private static String item(ReferralOutline outline, ReferralStep step) {
    return switch (step.kind()) {
      case PEOPLE ->
          "Person "
              + (1
                  + outline.subjects().stream()
                      .filter(subject -> subject.number() < step.number())
                      .count());
      case RELATIVE -> "Family or household member";
      case DETAILS, ENTRY -> outline.title(step);
      case HAPPENED ->
          outline.subjects().size() > 1
              ? "About "
                  + (step.number() == 0 ? "the referral and " : "")
                  + outline.person(step.number()).name()
              : "";
      default -> "";
    };
  }

  private static List<Line> folded(ReferralOutline outline, ReferralStep open) {
    Set<Kind> listed =
        switch (open.kind()) {
          case PEOPLE, RELATIVE -> Set.of(open.kind());
          case FAMILY -> Set.of(Kind.DETAILS, Kind.RELATIVE);
          default -> Set.of();
        };
    return outline.steps().stream()
        .filter(step -> listed.contains(step.kind()) && !step.equals(open))
        .map(step -> line(outline, step))
        .toList();
  }

  private static Line line(ReferralOutline outline, ReferralStep step) {
    ReferralPersonForm person = outline.person(step.number());
    if (step.kind() != Kind.DETAILS) {
      return new Line(person.description(), "", "Change", step.slug());
    }
    String button = outline.hasAnswers(step) ? "Change" : "Add";
    return new Line(person.name(), "Other details", button, step.slug());
  }

  /** Puts a question that depends on one answer on this page below that answer. */
  private static List<Input> inputs(
      ReferralOutline outline, ReferralStep step, List<FieldError> errors) {
    Map<String, Input> inputs = new LinkedHashMap<>();
    outline
        .controls(step)
        .forEach(control -> inputs.put(control.name(), input(outline, step, control, errors)));
    // With several subjects, an answer about another person could make the question apply.
    List<PathwayQuestion> own =
        outline.subjects().size() > 1 ? List.of() : outline.form().ownQuestions();
    for (PathwayQuestion asked : own) {
      String name = FormAnswers.ANSWER + asked.field().id();
      Input followUp = inputs.get(name);
      if (followUp != null
          && followUp.widget().isEmpty()
          && asked.onlyWhen().orElse(null) instanceof Criterion.FactIs condition
          && condition.oneOf().size() == 1) {
        String answer = condition.oneOf().iterator().next();
        Input first = inputs.get(outline.person(0).factPrefix() + condition.fact());
        if (first != null && canReveal(first, answer, followUp.question())) {
          first
              .followUps()
              .computeIfAbsent(answer, none -> new ArrayList<>())
              .add(followUp.question());
          inputs.remove(name);
        }
      }
    }
    return List.copyOf(inputs.values());
  }

  /** A question with an error is never put below an answer that would hide it. */
  private static boolean canReveal(Input first, String answer, Question followUp) {
    return first.widget().isEmpty()
        && first.question().kind().equals("radios")
        && first.question().options().stream()
            .anyMatch(
                option ->
                    option.value().equals(answer)
                        && (option.picked() || followUp.error().isEmpty()));
  }

  private static Input input(
      ReferralOutline outline,
      ReferralStep step,
      ReferralControl control,
      List<FieldError> errors) {
    Question question = control.question().apply(errors);
    if (control.isList()) {
      return new Input(
          question,
          "list",
          control.entries(outline.data()).stream()
              .map(entry -> new Line(summary(outline, entry), "", "Change", entry.slug()))
              .toList(),
          control
              .newEntry(outline.data())
              .filter(entry -> step.kind() != Kind.FAMILY)
              .map(ReferralStep::slug)
              .orElse(""),
          List.of(),
          Map.of());
    }
    List<String> deaths = deaths(control);
    String widget =
        switch (control.role()) {
          case FamilyFields.DO_NOT_CONTACT, FamilyFields.STATUS -> "checkbox";
          case ReferralPersonForm.HARM, ReferralPersonForm.DIED_FACT ->
              deaths.isEmpty() ? "" : "harm";
          // After a subject is removed, their relatives are not given to another without asking.
          case FamilyFields.RELATED_TO -> isSettled(question.options()) ? "hidden" : "";
          case FamilyFields.DIED_ON ->
              control.inputs().anyMatch(outline.data().fields()::containsKey)
                      || outline.form().requires(control.field())
                      || !question.error().isEmpty()
                  ? ""
                  : "if-died";
          default -> question.options().size() > MOST_RADIOS ? "select" : "";
        };
    return new Input(question, widget, List.of(), "", deaths, new HashMap<>());
  }

  /** Whether there is only one option, and it is selected. */
  private static boolean isSettled(List<Question.Pick> options) {
    return options.size() == 1 && options.get(0).picked();
  }

  private static List<String> deaths(ReferralControl control) {
    return switch (control.role()) {
      case ReferralPersonForm.HARM -> List.of(FamilyFields.DIED);
      case ReferralPersonForm.DIED_FACT ->
          control.field().yesAnswers().stream()
              .map(answer -> answer instanceof Value.Choice choice ? choice.option() : "yes")
              .toList();
      default -> List.of();
    };
  }

  private static String summary(ReferralOutline outline, ReferralStep entry) {
    String text =
        outline.controls(entry).stream()
            .flatMap(part -> part.answer(outline.data()).stream())
            .collect(Collectors.joining(", "));
    return text.codePointCount(0, text.length()) > SUMMARY_LENGTH
        ? text.substring(0, text.offsetByCodePoints(0, SUMMARY_LENGTH)) + "…"
        : text;
  }
}
