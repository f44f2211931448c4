package org.candour.web.cases.referral;

import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.form.Field;
import org.candour.domain.form.PathwayQuestion;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.family.SubjectFields;
import org.candour.web.cases.referral.ReferralStep.Kind;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.FormData;
import org.candour.web.common.savedforms.DraftToken;

/** The changes that a page's buttons make to the answers of a draft. */
record ReferralEdits(ReferralOutline outline) {
  /** The version of the policy whose questions the referrer saw. */
  static final String POLICY = "policy";

  /** The name of the buttons. */
  static final String GO = "go";

  static final Set<String> WHEN_MADE =
      Set.of(
          "basis",
          "basis-inferred",
          "happened",
          "happened-day",
          "happened-month",
          "happened-year",
          "happened-time");

  private static final Set<String> OF_PAGE = Set.of(GO, "shown", "seen", DraftToken.FIELD);

  /** Matches no subject, so that the referrer is asked again whose relative someone is. */
  private static final String REMOVED = "removed";

  static FormData without(FormData data, Predicate<String> names) {
    MultivaluedMap<String, String> rest = new MultivaluedHashMap<>(data.fields());
    rest.keySet().removeIf(names);
    return new FormData(rest);
  }

  /**
   * Returns what is worth keeping of a submission. "Today" is left out, because the draft may be
   * sent tomorrow.
   */
  static FormData answersIn(FormData posted) {
    MultivaluedMap<String, String> answers = new MultivaluedHashMap<>();
    posted.carried().forEach(field -> answers.add(field.name(), field.value()));
    return without(
        new FormData(answers),
        name -> OF_PAGE.contains(name) || (posted.is("basis", "act") && WHEN_MADE.contains(name)));
  }

  /**
   * Replaces some inputs with a submission, keeping any answer to a question that has just been
   * withdrawn.
   */
  static FormData replace(FormData stored, Predicate<String> inputs, FormData posted) {
    MultivaluedMap<String, String> all = new MultivaluedHashMap<>(without(stored, inputs).fields());
    all.putAll(answersIn(posted).fields());
    return new FormData(all);
  }

  /** Saves one page. A person about whom nothing is entered is not added. */
  FormData save(ReferralStep step, FormData posted) {
    FormData stored = outline.data();
    FormData saved =
        replace(
            stored,
            outline.inputs(step)::contains,
            stored.text(POLICY).isEmpty() ? posted : without(posted, POLICY::equals));
    if (step.number() == 0 || (step.kind() != Kind.PEOPLE && step.kind() != Kind.RELATIVE)) {
      return saved;
    }
    String prefix = outline.person(step.number()).prefix();
    if (Set.of("subject", FamilyFields.RELATED_TO).containsAll(saved.after(prefix))) {
      return remove(step);
    }
    return step.kind() == Kind.PEOPLE
        ? saved.with(ReferralSubjectsForm.checkbox(step.number()), "yes")
        : saved;
  }

  /** Whether a page is about a person or entry that can be removed. */
  boolean canRemove(ReferralStep step) {
    return switch (step.kind()) {
      case PEOPLE -> step.number() > 0 || outline.subjects().size() > 1;
      case RELATIVE, ENTRY -> true;
      default -> false;
    };
  }

  FormData remove(ReferralStep step) {
    if (step.kind() == Kind.ENTRY) {
      return without(outline.data(), name -> name.startsWith(step.entryPrefix()));
    }
    FormData unlinked = relink(outline.data(), step.number(), REMOVED);
    return step.number() == 0
        ? promoteSecondSubject(unlinked)
        : withoutPerson(unlinked, outline.person(step.number()));
  }

  private static FormData withoutPerson(FormData data, ReferralPersonForm person) {
    return without(data, name -> name.startsWith(person.prefix()));
  }

  private static FormData relink(FormData data, int from, String to) {
    FormData changed = data;
    for (int number = 1; number <= ReferralFamilyForm.SLOTS; number++) {
      String control = ReferralLinks.control(number);
      if (data.is(control, Integer.toString(from))) {
        boolean related =
            !data.text(ReferralFamilyForm.prefix(number) + FamilyFields.RELATIONSHIP).isEmpty();
        changed = related ? changed.with(control, to) : without(changed, control::equals);
      }
    }
    return changed;
  }

  /**
   * Moves the second subject's answers into the first one's place. What describes the incident
   * stays.
   */
  private FormData promoteSecondSubject(FormData data) {
    ReferralPersonForm second = outline.subjects().get(1);
    Set<String> own =
        controls(outline.person(0))
            .filter(
                control ->
                    !SubjectFields.isShared(control.field())
                        || !control.role().startsWith(FormAnswers.FACT))
            .flatMap(this::inputs)
            .collect(Collectors.toSet());
    Map<String, ReferralControl> questions = questionsAboutFirstSubject();
    Set<String> answers =
        questions.values().stream().flatMap(this::inputs).collect(Collectors.toSet());
    FormData moved = without(data, name -> own.contains(name) || answers.contains(name));
    Map<String, String> targets = new HashMap<>();
    controls(outline.with(moved).person(0))
        .forEach(control -> targets.put(control.role(), control.name()));
    for (ReferralControl source : controls(second).toList()) {
      String target =
          source.name().startsWith(ReferralSubjectsForm.prefix(second.number()))
              ? (questions.containsKey(source.field().id()) ? FormAnswers.ANSWER : FormAnswers.FACT)
                  + source.field().id()
              : targets.get(source.role());
      if (target != null && inputs(source).anyMatch(data.fields()::containsKey)) {
        for (String input : inputs(source).toList()) {
          moved = moved.with(target + input.substring(source.name().length()), data.all(input));
        }
      }
    }
    return answersIn(withoutPerson(relink(moved, second.number(), "0"), second));
  }

  /** Returns the referral's own questions that describe one person, by id. */
  private Map<String, ReferralControl> questionsAboutFirstSubject() {
    ReferralForm form = outline.form();
    return form.ownQuestions().stream()
        .map(PathwayQuestion::field)
        .filter(field -> new SubjectFields(form.framework()).isOwn(field.id()))
        .collect(
            Collectors.toMap(
                Field::id,
                field -> ReferralControl.of(FormAnswers.ANSWER, field, true, outline.data())));
  }

  private Stream<String> inputs(ReferralControl control) {
    return Stream.concat(
        control.inputs(),
        control.entries(outline.data()).stream().flatMap(entry -> outline.inputs(entry).stream()));
  }

  private static Stream<ReferralControl> controls(ReferralPersonForm subject) {
    return Stream.of(subject.main(), subject.details(), subject.otherFacts()).flatMap(List::stream);
  }
}
