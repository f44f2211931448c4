package org.candour.config.lint;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.config.error.FrameworkError;
import org.candour.config.lint.SemanticChecks.Violation;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.MatterType;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.RecurringDuty;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.ScrutinyRules;
import org.candour.domain.pathway.Step;

/**
 * Reports a matter whose prefix is taken, or whose keys name the wrong kind of question or step.
 */
final class MatterCheck implements SemanticChecks.Check {

  private static final Set<FieldKind> WORKSHEET_KINDS =
      Set.of(
          FieldKind.YES_NO,
          FieldKind.CHOICE,
          FieldKind.NUMBER,
          FieldKind.TEXT,
          FieldKind.NARRATIVE);

  @Override
  public Stream<Violation> of(Framework framework) {
    List<Violation> found = new ArrayList<>();
    Map<String, String> prefixes = new HashMap<>();
    prefixes.put(
        framework
            .localTerms()
            .getOrDefault("case reference", framework.partnership().value())
            .toUpperCase(Locale.ROOT),
        "cases");
    for (ReviewType type : framework.matterTypes()) {
      MatterType matter = type.matter().orElseThrow();
      String other = prefixes.putIfAbsent(matter.prefix(), "“" + type.name() + "”");
      if (other != null) {
        found.add(
            conflict(
                type,
                "reference prefix",
                matter.prefix(),
                "the references of " + other + ", which begin the same way"));
      }
      matter.columns().stream()
          .filter(id -> question(type, id).isEmpty())
          .forEach(id -> found.add(unknownQuestion(type, "columns", id)));
      matter.score().stream()
          .filter(id -> question(type, id).isEmpty())
          .forEach(id -> found.add(unknownQuestion(type, "score", id)));
      matter.score().stream()
          .filter(
              id ->
                  question(type, id).filter(field -> field.kind() != FieldKind.CHOICE).isPresent())
          .forEach(
              id ->
                  found.add(
                      conflict(
                          type,
                          "score",
                          id,
                          "anything but a question of this type with a list of answers")));
      matter.nextAgenda().stream()
          .filter(
              id -> type.step(id).filter(step -> step.owner() instanceof Owner.OfBody).isEmpty())
          .forEach(
              id ->
                  found.add(
                      conflict(type, "next agenda", id, "a decision that is not made by a group")));
      found.addAll(scrutiny(type));
      type.referral()
          .facts()
          .forEach(
              id ->
                  found.add(
                      conflict(type, "referral.facts", id, "a matter, which has no case details")));
    }
    for (RecurringDuty duty : framework.duties().values()) {
      duty.opens()
          .filter(id -> framework.pathway(id).filter(ReviewType::isMatter).isEmpty())
          .ifPresent(
              id ->
                  found.add(
                      Violation.at(
                          duty.body().map(body -> "bodies." + body + ".").orElse("")
                              + "duties."
                              + duty.id()
                              + ".opens",
                          FrameworkError.Kind.NOT_TOGETHER,
                          "opens: " + id,
                          "a review without “matter: yes”")));
    }
    return found.stream();
  }

  /** The service opens such a matter and completes its report task, so neither can ask anything. */
  private static List<Violation> scrutiny(ReviewType type) {
    List<Violation> found = new ArrayList<>();
    ScrutinyRules rules = ScrutinyRules.of(type);
    ScrutinyRules.reportStep(type)
        .filter(
            step ->
                !(step instanceof Step.Obligation duty
                    && duty.owner() instanceof Owner.HolderOf
                    && duty.questions().isEmpty()
                    && duty.answers().isEmpty()
                    && duty.guard().prerequisites().findAny().isEmpty()
                    && type.referral().by().contains(duty.owner())))
        .ifPresent(
            step ->
                found.add(
                    conflict(
                        type,
                        "scrutiny audit",
                        step.id(),
                        "anything but a first task, without questions, for a role that can open this type")));
    rules.questions().stream()
        .filter(
            ask ->
                !WORKSHEET_KINDS.contains(ask.field().kind())
                    || ask.onlyWhen().isPresent()
                    || !ask.mustBe().isEmpty())
        .forEach(
            ask ->
                found.add(
                    conflict(
                        type,
                        "scrutiny audit",
                        ask.field().id(),
                        "a worksheet, whose questions take yes or no, a choice, a number or text, without conditions")));
    if (rules.applies()
        && type.referral().questions().stream()
            .anyMatch(
                ask -> ask.rule().isPresent() && !ask.field().id().equals(MatterType.TITLE))) {
      found.add(
          conflict(
              type,
              "referral",
              "asks",
              "a scrutineer’s audit or diary, which is opened without a form"));
    }
    return found;
  }

  private static Optional<Field> question(ReviewType type, String id) {
    return type.questions().filter(field -> field.id().equals(id)).findFirst();
  }

  private static Violation unknownQuestion(ReviewType type, String key, String id) {
    String path = "reviews." + type.id();
    return Violation.atKey(path, key, FrameworkError.Kind.DANGLING, "question", id);
  }

  private static Violation conflict(ReviewType type, String key, String value, String with) {
    String path = "reviews." + type.id();
    return Violation.atKey(path, key, FrameworkError.Kind.NOT_TOGETHER, key + ": " + value, with);
  }
}
