package org.candour.config.lint;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.config.error.FrameworkError.Kind;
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
  public void check(Framework framework, Violations found) {
    Map<String, String> prefixes = new HashMap<>();
    String ofCases =
        framework.localTerms().getOrDefault("case reference", framework.partnership().value());
    prefixes.put(ofCases.toUpperCase(Locale.ROOT), "cases");
    for (ReviewType type : framework.matterTypes()) {
      Violations inType = found.in("reviews." + type.id());
      MatterType matter = type.matter().orElseThrow();
      String other = prefixes.putIfAbsent(matter.prefix(), "“" + type.name() + "”");
      if (other != null) {
        conflict(
            inType,
            "reference prefix",
            matter.prefix(),
            "the references of " + other + ", which begin the same way");
      }
      references(type, matter, inType);
      scrutiny(type, inType);
      for (String id : type.referral().facts()) {
        conflict(inType, "referral.facts", id, "a matter, which has no case details");
      }
    }
    for (RecurringDuty duty : framework.duties().values()) {
      String body = duty.body().map(id -> "bodies." + id + ".").orElse("");
      Violations inDuty = found.in(body + "duties." + duty.id());
      duty.opens()
          .filter(id -> framework.pathway(id).filter(ReviewType::isMatter).isEmpty())
          .ifPresent(id -> conflict(inDuty, "opens", id, "a review without “matter: yes”"));
    }
  }

  private static void references(ReviewType type, MatterType matter, Violations found) {
    matter.columns().stream()
        .filter(id -> question(type, id).isEmpty())
        .forEach(id -> found.at("columns", Kind.DANGLING, "question", id));
    matter.score().stream()
        .filter(id -> question(type, id).isEmpty())
        .forEach(id -> found.at("score", Kind.DANGLING, "question", id));
    for (String id : matter.score()) {
      if (question(type, id).filter(field -> field.kind() != FieldKind.CHOICE).isPresent()) {
        conflict(found, "score", id, "anything but a question of this type with a list of answers");
      }
    }
    matter.nextAgenda().stream()
        .filter(id -> type.step(id).filter(step -> step.owner() instanceof Owner.OfBody).isEmpty())
        .forEach(
            id -> conflict(found, "next agenda", id, "a decision that is not made by a group"));
  }

  /** The service opens such a matter and completes its report task, so neither can ask anything. */
  private static void scrutiny(ReviewType type, Violations found) {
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
                conflict(
                    found,
                    "scrutiny audit",
                    step.id(),
                    "anything but a first task, without questions, for a role that can open this type"));
    rules.questions().stream()
        .filter(
            ask ->
                !WORKSHEET_KINDS.contains(ask.field().kind())
                    || ask.onlyWhen().isPresent()
                    || !ask.mustBe().isEmpty())
        .forEach(
            ask ->
                conflict(
                    found,
                    "scrutiny audit",
                    ask.field().id(),
                    "a worksheet, whose questions take yes or no, a choice, a number or text, without conditions"));
    if (rules.applies()
        && type.referral().questions().stream()
            .anyMatch(
                ask -> ask.rule().isPresent() && !ask.field().id().equals(MatterType.TITLE))) {
      conflict(
          found,
          "referral",
          "asks",
          "a scrutineer’s audit or diary, which is opened without a form");
    }
  }

  private static Optional<Field> question(ReviewType type, String id) {
    return type.questions().filter(field -> field.id().equals(id)).findFirst();
  }

  private static void conflict(Violations found, String key, String value, String with) {
    found.at(key, Kind.NOT_TOGETHER, key + ": " + value, with);
  }
}
