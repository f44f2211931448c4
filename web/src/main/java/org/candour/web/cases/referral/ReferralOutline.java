package org.candour.web.cases.referral;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.GroupSubfield;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.pathway.Referrer;
import org.candour.domain.rule.Reason;
import org.candour.engine.family.SubjectFields;
import org.candour.web.cases.referral.ReferralStep.Kind;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.FormData;

/**
 * Divides a referral's questions between pages. The answers keep the field names of a single form,
 * so {@link ReferralForm} reads them however they were sent.
 */
final class ReferralOutline {
  private final ReferralForm typed;
  private final ReferralForm complete;
  private final Map<ReferralStep, List<ReferralControl>> pages = new LinkedHashMap<>();

  ReferralOutline(ReferralForm typed) {
    this.typed = typed;
    FormData answers = typed.formData();
    for (ReferralPersonForm subject : subjects()) {
      for (Map.Entry<String, String> derived : subject.derived().entrySet()) {
        answers = answers.with(derived.getKey(), derived.getValue());
      }
    }
    complete = typed.with(answers);
    add(ReferralStep.YOU);
    if (typed.family().isPresent()) {
      subjects().forEach(subject -> add(ReferralStep.of(Kind.PEOPLE, subject.number())));
      add(ReferralStep.FAMILY);
      add(ReferralStep.of(Kind.DETAILS, 0));
      relatives().forEach(relative -> add(ReferralStep.of(Kind.RELATIVE, relative.number())));
    }
    subjects().forEach(subject -> add(ReferralStep.of(Kind.HAPPENED, subject.number())));
    if (typed.into().isEmpty()) {
      add(ReferralStep.FILES);
    }
  }

  private void add(ReferralStep step) {
    List<ReferralControl> controls = controls(step);
    if (step.kind() != Kind.HAPPENED || !controls.isEmpty()) {
      pages.put(step, controls);
      controls.forEach(control -> control.entries(data()).forEach(this::add));
    }
  }

  /** Returns the form, with the answers that follow from those typed. */
  ReferralForm form() {
    return complete;
  }

  /** Returns the answers as typed. */
  FormData data() {
    return typed.formData();
  }

  ReferralOutline with(FormData answers) {
    return new ReferralOutline(typed.with(answers));
  }

  ReferralPersonForm person(int number) {
    return new ReferralPersonForm(typed, number);
  }

  private Stream<ReferralPersonForm> slots() {
    return IntStream.rangeClosed(0, typed.family().isPresent() ? ReferralFamilyForm.SLOTS : 0)
        .mapToObj(this::person);
  }

  List<ReferralPersonForm> subjects() {
    return slots().filter(ReferralPersonForm::isSubject).toList();
  }

  List<ReferralPersonForm> relatives() {
    return slots().filter(person -> person.exists() && !person.isSubject()).toList();
  }

  /** Returns the page on which to add a subject or relative; empty if the form is full. */
  Optional<ReferralStep> newPerson(Kind kind) {
    return slots()
        .filter(person -> !person.exists())
        .findFirst()
        .map(person -> ReferralStep.of(kind, person.number()));
  }

  List<ReferralStep> steps() {
    return List.copyOf(pages.keySet());
  }

  /** Returns the pages that Continue leads through, before the check page. */
  List<ReferralStep> mainPath() {
    return steps().stream().filter(ReferralStep::isOnMainPath).toList();
  }

  /** The files are the last section, which is on the check page. */
  List<ReferralSection> sections() {
    return steps().stream().map(step -> parent(step).section()).distinct().toList();
  }

  /** Whether there is such a page, counting those for a person or entry that is not yet added. */
  boolean has(ReferralStep step) {
    return pages.containsKey(step)
        || switch (step.kind()) {
          case PEOPLE, RELATIVE ->
              slots().anyMatch(person -> person.number() == step.number() && !person.exists());
          case ENTRY ->
              list(step)
                  .filter(list -> step.number() > 0 && step.number() <= list.field().maxRows())
                  .isPresent();
          default -> false;
        };
  }

  Optional<ReferralControl> list(ReferralStep entry) {
    return pages.values().stream()
        .flatMap(List::stream)
        .filter(control -> control.isList() && control.name().equals(entry.list()))
        .findFirst();
  }

  List<ReferralControl> controls(ReferralStep step) {
    List<ReferralControl> known = pages.get(step);
    if (known != null) {
      return known;
    }
    ReferralPersonForm person = person(step.number());
    return switch (step.kind()) {
      case YOU, FILES -> List.of();
      case PEOPLE -> person.main();
      case DETAILS -> person.details();
      case RELATIVE -> person.asRelative();
      case FAMILY -> complete.familyQuestion().map(this::control).stream().toList();
      case HAPPENED -> step.number() > 0 ? person.otherFacts() : aboutTheIncident();
      case ENTRY ->
          list(step).orElseThrow().field().parts().stream()
              .map(part -> control(step, part))
              .toList();
    };
  }

  /** Returns the policy's questions and remaining facts, with the account first. */
  private List<ReferralControl> aboutTheIncident() {
    Optional<PathwayQuestion> askedEarlier = typed.deathQuestion();
    Stream<ReferralControl> questions =
        typed.ownQuestions().stream()
            .filter(asked -> !asked.isDocument() && !askedEarlier.equals(Optional.of(asked)))
            .map(this::control);
    return Stream.concat(questions, person(0).otherFacts().stream())
        .sorted(Comparator.comparing(control -> control.field().meaning() != Meaning.ACCOUNT))
        .toList();
  }

  private ReferralControl control(PathwayQuestion asked) {
    String name = FormAnswers.ANSWER + asked.field().id();
    return new ReferralControl(
        name,
        name,
        asked.field(),
        errors -> typed.question(asked, labelled(asked.field()), errors));
  }

  private Field labelled(Field question) {
    return subjectOf(question)
        .map(name -> question.withLabel(name + ": " + question.label()))
        .orElse(question);
  }

  /** Names the first of several subjects, if one of the referral's questions is about them. */
  private Optional<String> subjectOf(Field question) {
    return subjects().size() > 1 && new SubjectFields(typed.framework()).isOwn(question.id())
        ? Optional.of(person(0).name())
        : Optional.empty();
  }

  private ReferralControl control(ReferralStep entry, GroupSubfield part) {
    ReferralControl control = ReferralControl.of(entry.entryPrefix(), part.field(), true, data());
    return (part.needed() ? control.unmarked() : control).as(control.name());
  }

  /** Returns the names of a page's inputs. */
  Set<String> inputs(ReferralStep step) {
    Stream<String> names =
        step.kind() == Kind.YOU
            ? Stream.concat(
                Referrer.FIELDS.stream().map(Field::id),
                Stream.concat(Stream.of("agency", "why"), ReferralEdits.WHEN_MADE.stream()))
            : controls(step).stream().flatMap(ReferralControl::inputs);
    return names.collect(Collectors.toSet());
  }

  boolean hasAnswers(ReferralStep step) {
    return inputs(step).stream().anyMatch(data().fields()::containsKey);
  }

  Optional<ReferralStep> stepOf(String control) {
    return steps().stream().filter(step -> inputs(step).contains(control)).findFirst();
  }

  /** Returns the page of the main path that is this one, or that lists it. */
  ReferralStep parent(ReferralStep step) {
    return switch (step.kind()) {
      case PEOPLE -> ReferralStep.of(Kind.PEOPLE, 0);
      case DETAILS, RELATIVE -> ReferralStep.FAMILY;
      case ENTRY -> stepOf(step.list()).orElse(ReferralStep.YOU);
      default -> step;
    };
  }

  /** Returns every error in the answers. */
  List<FieldError> errors(Instant now) {
    List<FieldError> errors = new ArrayList<>(complete.allErrors(now));
    subjects().forEach(subject -> subject.contradiction().ifPresent(errors::add));
    // The engine checks this too, but only once every section is complete.
    Facts facts = complete.allFacts();
    complete
        .fields()
        .forEach(
            fact ->
                fact.validateNotInFuture(facts.of(fact.id()), now)
                    .map(complete::atControl)
                    .ifPresent(errors::add));
    return errors.stream().distinct().map(this::atShownControl).toList();
  }

  /** Returns the errors that can be put right on one page. */
  List<FieldError> errors(ReferralStep step, Instant now) {
    if (step.kind() == Kind.ENTRY) {
      return entryErrors(step);
    }
    Set<String> inputs = inputs(step);
    return errors(now).stream().filter(error -> inputs.contains(error.control())).toList();
  }

  private List<FieldError> entryErrors(ReferralStep step) {
    FormAnswers entry =
        FormAnswers.read(
            step.entryPrefix(),
            controls(step).stream().map(ReferralControl::field).toList(),
            data());
    return !entry.errors().isEmpty() || entry.values().isEmpty()
        ? entry.errors()
        : list(step)
            .orElseThrow()
            .field()
            .validate(new Value.Rows(List.of(entry.values())))
            .map(reason -> FieldError.of(reason, ""))
            .stream()
            .toList();
  }

  private FieldError atShownControl(FieldError error) {
    String control =
        subjects().stream()
            .flatMap(subject -> Stream.ofNullable(subject.standIns().get(error.control())))
            .findFirst()
            .orElse(error.control());
    return new FieldError(control, error.reason(), error.overridable(), error.ruleText());
  }

  List<FieldError> errorsOf(List<Reason> refusals) {
    return refusals.stream().map(complete::atControl).map(this::atShownControl).toList();
  }

  /** Names a page among the others, by its person or list if it has one. */
  String title(ReferralStep step) {
    if (step.kind() == Kind.ENTRY) {
      return list(step).orElseThrow().field().label();
    }
    return step.number() > 0 || step.kind() == Kind.DETAILS
        ? person(step.number()).name()
        : step.section().title();
  }

  /** Says whom a fact under "What happened" is about, if there are several subjects. */
  Optional<String> whose(ReferralStep step, ReferralControl control) {
    if (step.kind() != Kind.HAPPENED || subjects().size() < 2) {
      return Optional.empty();
    }
    if (!control.role().startsWith(FormAnswers.FACT)) {
      return subjectOf(control.field());
    }
    return Optional.of(
        step.number() == 0 && SubjectFields.isShared(control.field())
            ? "Everyone referred"
            : person(step.number()).name());
  }
}
