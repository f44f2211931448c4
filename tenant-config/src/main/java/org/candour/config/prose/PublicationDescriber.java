package org.candour.config.prose;

import java.util.stream.Stream;
import org.candour.domain.form.Option;
import org.candour.domain.pathway.PublicationRules;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGraph;
import org.candour.domain.rule.Sentence;

/** Describes what a duty publishes. */
record PublicationDescriber(ReviewType type, Step step, ClauseCollector clauses) {
  private static final String TOPIC = "Publication";

  void describe(PublicationRules rules) {
    clauses.addStatement(
        step.rule(),
        TOPIC,
        "This is completed by publishing, once a second person has confirmed the release. It is listed as "
            + FrameworkDisplayNames.quoted(rules.kind().label())
            + ".");
    if (rules.toEveryAgency()) {
      add(
          "to",
          "It goes to every agency, not to the public. Each agency confirms which staff it briefed, and when.");
    }
    rules
        .document()
        .ifPresent(
            id ->
                add(
                    "document",
                    "Only the signed-off version of " + question(id) + " can be published."));
    if (!rules.withheldIf().isEmpty()) {
      add(
          "without the document if",
          "The document itself is not published if the answer was "
              + Sentence.or(rules.withheldIf().stream().map(this::answer).toList())
              + ".");
    }
    if (rules.namesReviewer()) {
      add("names the reviewer", "The publication must name the reviewer.");
    }
    clauses
        .forKey("stays for")
        .addStatement(
            rules.rule(),
            TOPIC,
            rules
                .staysFor()
                .map(
                    period ->
                        "It stays public for at least "
                            + period.displayText()
                            + ", unless it has to be withdrawn urgently.")
                .orElse("It can be withdrawn at any time, with a reason."));
  }

  private String question(String id) {
    return FrameworkDisplayNames.quotedQuestion(type.questions(), id);
  }

  private String answer(String id) {
    return FrameworkDisplayNames.quoted(
        Stream.concat(
                type.steps().stream().flatMap(each -> StepGraph.outcomes(each).stream()),
                type.questions().flatMap(field -> field.options().stream()))
            .filter(option -> option.id().equals(id))
            .map(Option::label)
            .findFirst()
            .orElse(id));
  }

  private void add(String key, String statement) {
    clauses.forKey(key).addStatement(step.rule(), TOPIC, statement);
  }
}
