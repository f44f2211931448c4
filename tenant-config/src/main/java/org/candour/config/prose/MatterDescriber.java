package org.candour.config.prose;

import java.util.List;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.pathway.AuditRules;
import org.candour.domain.pathway.MatterType;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.ScrutinyRules;
import org.candour.domain.rule.Sentence;

/** Describes what makes a review type a matter. */
record MatterDescriber(ReviewType type, MatterType matter, ClauseCollector clauses) {
  private static final String TOPIC = "Register";

  void addStatements() {
    say(
        "matter",
        matter.audit().filter(AuditRules::hasSubjects).isPresent()
            ? "This is partnership business, and is not counted as a case."
            : "This is partnership business. It is about no person and is not counted as a case.");
    say("reference prefix", "Its references begin with " + matter.prefix() + ".");
    say("register", "It is listed under " + FrameworkDisplayNames.quoted(matter.register()) + ".");
    if (!matter.columns().isEmpty()) {
      say("columns", "The list shows the latest answers to " + questions(matter.columns()) + ".");
    }
    if (!matter.score().isEmpty()) {
      say(
          "score",
          "Its score comes from "
              + questions(matter.score())
              + ". The first answer in each list counts as 1, and they are multiplied. Earlier scores are kept.");
    }
    matter.nextAgenda().stream()
        .flatMap(id -> type.step(id).stream())
        .forEach(
            step ->
                say(
                    "next agenda",
                    FrameworkDisplayNames.quoted(step.name())
                        + " goes on the next agenda of "
                        + step.owner().displayText()
                        + " as soon as it is needed."));
    ScrutinyRules.reportStep(type)
        .ifPresent(
            step ->
                say(
                    "scrutiny audit",
                    Sentence.capitalise(step.owner().displayText())
                        + " audits a random sample of decided cases. The worksheet for each case asks "
                        + Sentence.and(
                            ScrutinyRules.worksheet(type).stream()
                                .map(MatterDescriber::worksheetQuestion)
                                .toList())
                        + ". Submitting the report completes "
                        + FrameworkDisplayNames.quoted(step.name())
                        + "."));
    if (matter.scrutiny().diary()) {
      say(
          "scrutiny diary",
          "It holds each scrutineer’s private diary of meetings observed and one-to-ones.");
    }
    matter
        .audit()
        .ifPresent(
            audit -> new AuditDescriber(type, audit, clauses.forKey("audit")).addStatements());
    if (matter.holdsMeetingActions()) {
      say(
          "holds meeting actions",
          "One is opened for each group and year, to hold the actions from its meetings.");
    }
  }

  private static String worksheetQuestion(PathwayQuestion question) {
    return FrameworkDisplayNames.quoted(question.field().label())
        + (question.rule().isPresent() ? "" : " (optional)");
  }

  private void say(String key, String sentence) {
    clauses.forKey(key).addStatement(type.rule(), TOPIC, sentence);
  }

  private String questions(List<String> ids) {
    return Sentence.and(
        ids.stream()
            .map(id -> FrameworkDisplayNames.quotedQuestion(type.questions(), id))
            .toList());
  }
}
