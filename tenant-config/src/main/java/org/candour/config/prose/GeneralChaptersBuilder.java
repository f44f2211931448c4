package org.candour.config.prose;

import java.util.List;
import java.util.Optional;
import org.candour.domain.form.Field;
import org.candour.domain.form.GroupSubfield;
import org.candour.domain.pathway.CaseAccessRules;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Paper;
import org.candour.domain.pathway.ReminderSchedule;
import org.candour.domain.rule.Rule;
import org.candour.domain.rule.RuleDescription;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;

/**
 * Builds the chapters that belong to no single review: standing duties, reminders, papers and
 * access.
 */
record GeneralChaptersBuilder(FrameworkDisplayNames displayNames) {

  PolicyChapter duties() {
    ClauseCollector clauses = new ClauseCollector(displayNames, "duties");
    displayNames
        .framework()
        .duties()
        .values()
        .forEach(
            duty -> {
              ClauseCollector clauseCollector =
                  clauses.forPath(
                      duty.body().map(body -> "bodies." + body + ".").orElse("")
                          + "duties."
                          + duty.id());
              duty.frequencies()
                  .forEach(
                      frequency ->
                          clauseCollector.addStatement(
                              duty.rule(),
                              duty.name(),
                              Sentence.capitalise(duty.owner().displayText())
                                  + " must do this "
                                  + frequency.displayText()
                                  + since(duty.since())
                                  + "."));
              duty.opens()
                  .flatMap(displayNames.framework()::pathway)
                  .ifPresent(
                      type ->
                          clauseCollector.addStatement(
                              duty.rule(),
                              duty.name(),
                              "It is done by opening and finishing "
                                  + FrameworkDisplayNames.quoted(type.name())
                                  + " under Business."));
              if (!duty.tells().isEmpty()) {
                clauseCollector.addStatement(
                    duty.rule(),
                    duty.name(),
                    "The result is reported to " + Sentence.and(duty.tells()) + ".");
              }
            });
    return clauses.chapter("duties", "Recurring tasks");
  }

  /**
   * Returns the phrase for an explicit start date; empty if counting starts on the framework's
   * effective date.
   */
  static String since(Optional<java.time.LocalDate> day) {
    return day.map(date -> ", counted from " + LondonTime.format(date)).orElse("");
  }

  PolicyChapter reminders() {
    ClauseCollector clauses = new ClauseCollector(displayNames, "reminders");
    reminders("Anyone with a task", displayNames.framework().reminders(), clauses);
    return clauses.chapter("reminders", "Reminders");
  }

  /** Adds the reminder schedule, if the policy sets one. */
  static void reminders(String subject, ReminderSchedule schedule, ClauseCollector clauses) {
    schedule
        .rule()
        .ifPresent(
            rule ->
                clauses.addStatement(
                    rule,
                    "Reminders",
                    subject + " is reminded by email:",
                    schedule.descriptions()));
  }

  PolicyChapter papers() {
    ClauseCollector clauses = new ClauseCollector(displayNames, "papers");
    displayNames
        .framework()
        .papers()
        .values()
        .forEach(paper -> paper(paper, clauses.forKey(paper.id())));
    return clauses.chapter("papers", "Papers and who can see them");
  }

  PolicyChapter access() {
    ClauseCollector clauses = new ClauseCollector(displayNames, "access");
    CaseAccessRules access = displayNames.framework().access();
    access.rule().ifPresent(rule -> accessRequests(clauses, access, rule));
    access
        .declarations()
        .forEach(
            (id, declaration) ->
                clauses
                    .forKey("declare first." + id)
                    .addStatement(
                        declaration.rule(),
                        "Declarations",
                        "Before seeing the papers, participants must declare: “"
                            + declaration.name()
                            + "”."
                            + (declaration.orDealtWith()
                                ? " Alternatively, they can declare a conflict of interest and have it recorded"
                                    + " and managed."
                                : "")));
    return clauses.chapter("access", "Who can see a case");
  }

  private void paper(Paper paper, ClauseCollector clauses) {
    List<RuleDescription> from =
        paper.drawnFrom().stream().map(id -> RuleDescription.of(step(paper, id))).toList();
    if (!from.isEmpty()) {
      clauses.addStatement(
          paper.rule(),
          paper.name(),
          "In “"
              + displayNames.review(paper.review())
              + "”, this brings together the information from:",
          from);
    }
    paper
        .merges()
        .ifPresent(
            merge -> clauses.addStatement(paper.rule(), paper.name(), describeMerge(paper, merge)));
    paper
        .draftUntil()
        .ifPresent(
            id ->
                clauses.addStatement(
                    paper.rule(),
                    paper.name(),
                    "In “"
                        + displayNames.review(paper.review())
                        + "”, it is marked as a draft until "
                        + step(paper, id)
                        + " is completed."));
    if (paper.seenBy().isEmpty()) {
      clauses
          .forKey("seen by")
          .addNotSet(
              paper.rule(),
              paper.name(),
              "Who can see it is not set in the policy, so only those carrying out the"
                  + " review can.");
    } else {
      clauses
          .forKey("seen by")
          .addStatement(
              paper.rule(),
              paper.name(),
              "It can only be seen by:",
              paper.seenBy().stream()
                  .map(access -> RuleDescription.of(access.displayText(id -> step(paper, id))))
                  .toList());
    }
  }

  private String step(Paper paper, String id) {
    return Optional.ofNullable(displayNames.framework().reviews().get(paper.review()))
        .map(type -> Paper.sourceName(id, type))
        .orElse(id);
  }

  private static void accessRequests(ClauseCollector clauses, CaseAccessRules access, Rule rule) {
    String topic = "Requests for access to a case";
    if (!access.answeredBy().isEmpty()) {
      String deciders = Sentence.or(access.answeredBy().stream().map(Owner::displayText).toList());
      clauses.addStatement(
          rule, topic, "Requests are decided by the business unit or " + deciders + ".");
    }
    access
        .atMost()
        .ifPresent(
            maximum ->
                clauses.addStatement(
                    rule, topic, "Access is granted for " + maximum.displayText() + " at most."));
  }

  /** Describes how a paper merges the entries of several answers into one ordered list. */
  private String describeMerge(Paper paper, Paper.Merge merge) {
    Optional<Field> asked =
        Optional.ofNullable(displayNames.framework().reviews().get(paper.review()))
            .flatMap(paper::mergedField);
    String by =
        asked.map(Field::parts).orElse(List.of()).stream()
            .map(GroupSubfield::field)
            .filter(part -> part.id().equals(merge.by()))
            .map(Field::label)
            .findFirst()
            .orElse(merge.by());
    return "In “"
        + displayNames.review(paper.review())
        + "”, the entries for “"
        + asked.map(Field::label).orElse(merge.question())
        + "” are merged and sorted by “"
        + by
        + "”. Each shows the agency that provided it.";
  }
}
